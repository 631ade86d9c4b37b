<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="stop-orphan-resources" value="false"/>
        <nvpair id="nv-5" name="start-failure-is-fatal" value="false"/>
        <nvpair id="nv-6" name="cluster-delay" value="30s"/>
        <nvpair id="nv-7" name="shutdown-lock" value="true"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="false"/>
        <nvpair id="nv-51" name="shutdown-lock" value="true"/>
        <nvpair id="nv-52" name="shutdown-lock" value="true"/>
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
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="allow-migrate" value="true"/>
          <nvpair id="nv-14" name="target-role" value="Started"/>
          <nvpair id="nv-15" name="is-managed" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-11" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-16">
          <nvpair id="nv-17" name="priority" value="16"/>
          <nvpair id="nv-18" name="promotable" value="true"/>
          <nvpair id="nv-19" name="promoted-max" value="2"/>
          <nvpair id="nv-20" name="notify" value="true"/>
        </meta_attributes>
        <group id="cln1g">
          <primitive id="cln1gm0" class="ocf" provider="pacemaker" type="Stateful">
            <utilization id="utilization-23">
              <nvpair id="nv-24" name="cpu" value="2"/>
            </utilization>
            <operations>
              <op id="op-21" name="monitor" interval="10s" role="Slave"/>
              <op id="op-22" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-25">
          <nvpair id="nv-26" name="promotable" value="true"/>
          <nvpair id="nv-27" name="promoted-max" value="1"/>
          <nvpair id="nv-28" name="ordered" value="true"/>
          <nvpair id="nv-50" name="promoted-node-max" value="2"/>
        </meta_attributes>
        <primitive id="cln2p" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-30">
          <nvpair id="nv-31" name="resource-stickiness" value="10"/>
          <nvpair id="nv-32" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="op-29" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-34">
          <nvpair id="nv-35" name="cpu" value="2"/>
        </utilization>
        <meta_attributes id="meta_attributes-36">
          <nvpair id="nv-37" name="resource-stickiness" value="10"/>
          <nvpair id="nv-38" name="failure-timeout" value="60s"/>
          <nvpair id="nv-39" name="requires" value="quorum"/>
        </meta_attributes>
        <operations>
          <op id="op-33" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc5" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-42">
          <nvpair id="nv-43" name="requires" value="quorum"/>
          <nvpair id="nv-44" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-40" name="monitor" interval="10s" on-fail="ignore"/>
          <op id="op-41" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-45" rsc="rsc3">
        <rule id="rule-46" score="100">
          <expression id="expr-47" attribute="preference" operation="defined"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="nv-9" name="resource-stickiness" value="50"/>
        <nvpair id="nv-10" name="failure-timeout" value="20000d"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-48">
          <nvpair id="nv-49" name="master-cln2p" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln1gm0" type="Stateful" class="ocf" provider="pacemaker" shutdown-lock="1699999000">
            <lrm_rsc_op id="cln1gm0_last_0" operation_key="cln1gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="-1:193;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln2p" type="Stateful" class="ocf" provider="pacemaker" shutdown-lock="1699999000">
            <lrm_rsc_op id="cln2p_last_0" operation_key="cln2p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2p_monitor_10000" operation_key="cln2p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="00000000000000000000000000000000" op-secure-params=" y " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc4" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc4_monitor_10000" operation_key="rsc4_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc5" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc5_last_0" operation_key="rsc5_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
