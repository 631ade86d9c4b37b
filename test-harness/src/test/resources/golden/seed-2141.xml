<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="true"/>
        <nvpair id="nv-6" name="symmetric-cluster" value="false"/>
        <nvpair id="nv-7" name="concurrent-fencing" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <group id="grp0">
        <meta_attributes id="meta_attributes-8">
          <nvpair id="nv-9" name="multiple-active" value="block"/>
          <nvpair id="nv-15" name="ordered" value="false"/>
        </meta_attributes>
        <primitive id="grp0m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-10" name="monitor" interval="10s" on-fail="standby"/>
          </operations>
        </primitive>
      </group>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-11" name="monitor" interval="120s"/>
        </operations>
      </primitive>
      <primitive id="Fencing1" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-12" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-13" rsc-pattern="^rsc([0-9])" score="-INFINITY" node="node1"/>
      <rsc_location id="loc-14" rsc="grp0" score="INFINITY" node="node1"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp0m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m0_last_0" operation_key="grp0m0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="5:6;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="6" op-status="5" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing1" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing1_last_0" operation_key="Fencing1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing1_monitor_120000" operation_key="Fencing1_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" standby="true"/>
      <ticket_state id="ticketB" granted="true"/>
    </tickets>
  </status>
</cib>
