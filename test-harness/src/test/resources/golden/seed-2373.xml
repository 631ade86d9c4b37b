<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="true"/>
        <nvpair id="nv-6" name="no-quorum-policy" value="demote"/>
        <nvpair id="nv-7" name="placement-strategy" value="balanced"/>
        <nvpair id="nv-8" name="cluster-delay" value="30s"/>
        <nvpair id="nv-9" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="standby" value="true"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <group id="grp0">
        <meta_attributes id="meta_attributes-11">
          <nvpair id="nv-12" name="critical" value="false"/>
          <nvpair id="nv-23" name="ordered" value="false"/>
          <nvpair id="nv-26" name="collocated" value="false"/>
        </meta_attributes>
        <primitive id="grp0m0" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="rare-24" score="1000">
            <nvpair id="nv-25" name="maintenance" value="true"/>
          </meta_attributes>
          <operations>
            <op id="op-13" name="monitor" interval="10s" on-fail="restart"/>
            <op id="op-14" name="start" interval="0" timeout="30s" on-fail="block"/>
          </operations>
        </primitive>
        <primitive id="grp0m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-15" name="monitor" interval="10s" on-fail="ignore"/>
          </operations>
        </primitive>
        <primitive id="grp0m2" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-17">
            <nvpair id="nv-18" name="cpu" value="2"/>
          </utilization>
          <operations>
            <op id="op-16" name="monitor" interval="10s" on-fail="stop"/>
          </operations>
        </primitive>
      </group>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-20">
          <nvpair id="nv-21" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-19" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="nv-10" name="resource-stickiness" value="INFINITY"/>
      </meta_attributes>
    </rsc_defaults>
    <fencing-topology>
      <fencing-level id="level-22" target="node1" index="1" devices="Fencing"/>
    </fencing-topology>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp0m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m0_last_0" operation_key="grp0m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp0m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m1_last_0" operation_key="grp0m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="-1:193;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp0m2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m2_last_0" operation_key="grp0m2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp0m2_monitor_10000" operation_key="grp0m2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
