<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="true"/>
        <nvpair id="nv-6" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-7" name="placement-strategy" value="minimal"/>
        <nvpair id="nv-8" name="shutdown-lock" value="true"/>
        <nvpair id="nv-9" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <group id="grp0">
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="requires" value="quorum"/>
          <nvpair id="nv-22" name="ordered" value="false"/>
        </meta_attributes>
        <primitive id="grp0m0" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="rare-23" score="1000">
            <nvpair id="nv-24" name="requires" value="fencing"/>
          </meta_attributes>
          <operations>
            <op id="op-15" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-17">
          <nvpair id="nv-18" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-16" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <rule id="rule-11">
          <op_expression id="oexpr-12" name="monitor"/>
        </rule>
        <nvpair id="nv-10" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-19">
          <nvpair id="nv-20" name="fail-count-grp0m0#monitor_10000" value="2"/>
          <nvpair id="nv-21" name="last-failure-grp0m0#monitor_10000" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp0m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m0_last_0" operation_key="grp0m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp0m0_monitor_10000" operation_key="grp0m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
            <lrm_rsc_op id="grp0m0_last_failure_0" operation_key="grp0m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="1" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="grp0m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m0_last_0" operation_key="grp0m0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
    </tickets>
  </status>
</cib>
