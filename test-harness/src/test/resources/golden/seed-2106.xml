<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="suicide"/>
        <nvpair id="nv-5" name="maintenance-mode" value="true"/>
        <nvpair id="nv-6" name="start-failure-is-fatal" value="false"/>
        <nvpair id="nv-7" name="cluster-delay" value="30s"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="1"/>
        </utilization>
        <instance_attributes id="instance_attributes-30">
          <nvpair id="nv-31" name="resource-discovery-enabled" value="false"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="tpl-rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-20">
          <nvpair id="nv-21" name="resource-stickiness" value="33"/>
        </meta_attributes>
      </template>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="target-role" value="Stopped"/>
          <nvpair id="nv-14" name="migration-threshold" value="3"/>
          <nvpair id="nv-15" name="interleave" value="true"/>
          <nvpair id="nv-16" name="clone-max" value="0"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <primitive id="rsc1" template="tpl-rsc1">
        <meta_attributes id="meta_attributes-18">
          <nvpair id="nv-19" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-17" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <primitive id="cln2p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-22" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-23">
          <nvpair id="nv-24" name="resource-stickiness" value="200"/>
          <nvpair id="nv-25" name="interleave" value="true"/>
          <nvpair id="nv-32" name="allow-migrate" value="true"/>
        </meta_attributes>
        <group id="cln3g">
          <meta_attributes id="meta_attributes-26">
            <nvpair id="nv-27" name="priority" value="8"/>
            <nvpair id="nv-28" name="resource-stickiness" value="200"/>
          </meta_attributes>
          <primitive id="cln3gm0" class="ocf" provider="heartbeat" type="Dummy">
            <operations>
              <op id="op-29" name="monitor" interval="10s"/>
            </operations>
          </primitive>
          <primitive id="cln3gm1" class="ocf" provider="heartbeat" type="Dummy"/>
        </group>
      </clone>
    </resources>
    <constraints/>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <rule id="rule-10">
          <op_expression id="oexpr-11" name="start" interval="0"/>
        </rule>
        <nvpair id="nv-9" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="cln3gm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3gm0_last_0" operation_key="cln3gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln3gm0_monitor_10000" operation_key="cln3gm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="cln3gm1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3gm1_last_0" operation_key="cln3gm1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
