<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="true"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="suicide"/>
        <nvpair id="nv-5" name="placement-strategy" value="minimal"/>
        <nvpair id="nv-6" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <template id="tpl-rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-16">
          <nvpair id="nv-17" name="resource-stickiness" value="33"/>
        </meta_attributes>
      </template>
      <primitive id="remote0" class="ocf" provider="pacemaker" type="remote">
        <meta_attributes id="meta_attributes-8">
          <nvpair id="nv-9" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="op-7" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" template="tpl-rsc1">
        <meta_attributes id="meta_attributes-11">
          <nvpair id="nv-12" name="allow-migrate" value="true"/>
          <nvpair id="nv-13" name="priority" value="16"/>
          <nvpair id="nv-14" name="resource-stickiness" value="200"/>
          <nvpair id="nv-15" name="migration-threshold" value="2"/>
        </meta_attributes>
        <operations>
          <op id="op-10" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-18">
          <nvpair id="nv-19" name="resource-stickiness" value="200"/>
          <nvpair id="nv-33" name="resource-stickiness" value="0"/>
        </meta_attributes>
        <group id="cln2g">
          <meta_attributes id="meta_attributes-20">
            <nvpair id="nv-21" name="priority" value="13"/>
            <nvpair id="nv-22" name="failure-timeout" value="20000d"/>
          </meta_attributes>
          <primitive id="cln2gm0" class="ocf" provider="heartbeat" type="Dummy">
            <operations>
              <op id="op-23" name="monitor" interval="10s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-24" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-26" rsc="cln2" with-rsc="rsc3" score="-100"/>
      <rsc_location id="loc-27" rsc="cln2">
        <rule id="rule-28" score="5000" boolean-op="or">
          <date_expression id="date-29" operation="in_range" start="2023-12-01">
            <duration id="dur-30" months="2"/>
          </date_expression>
          <date_expression id="date-31" operation="date_spec">
            <date_spec id="spec-32" hours="22"/>
          </date_expression>
        </rule>
      </rsc_location>
    </constraints>
    <fencing-topology>
      <fencing-level id="level-25" target="node1" index="1" devices="Fencing"/>
    </fencing-topology>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="remote0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="remote0_last_0" operation_key="remote0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="cln2gm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln2gm0_last_0" operation_key="cln2gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="remote0" uname="remote0" in_ccm="true" node_fenced="0">
      <lrm id="remote0">
        <lrm_resources>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="remote0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln2gm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln2gm0_last_0" operation_key="cln2gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="remote0" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2gm0_monitor_10000" operation_key="cln2gm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="remote0" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="remote0" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="4:190;2:1:0:00000000-0000-0000-0000-000000000000" on_node="remote0" call-id="2" rc-code="190" op-status="4" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
    </tickets>
  </status>
</cib>
