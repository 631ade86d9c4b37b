<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="false"/>
        <nvpair id="nv-6" name="no-quorum-policy" value="ignore"/>
        <nvpair id="nv-7" name="enable-startup-probes" value="false"/>
        <nvpair id="nv-8" name="startup-fencing" value="false"/>
        <nvpair id="nv-9" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="3"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-10">
          <nvpair id="nv-11" name="priority" value="6"/>
          <nvpair id="nv-12" name="resource-stickiness" value="10"/>
          <nvpair id="nv-13" name="promotable" value="true"/>
          <nvpair id="nv-14" name="promoted-max" value="1"/>
          <nvpair id="nv-15" name="target-role" value="Slave"/>
          <nvpair id="nv-16" name="interleave" value="true"/>
          <nvpair id="nv-17" name="ordered" value="true"/>
        </meta_attributes>
        <group id="cln0g">
          <meta_attributes id="meta_attributes-18">
            <nvpair id="nv-19" name="resource-stickiness" value="10"/>
            <nvpair id="nv-20" name="target-role" value="Started"/>
            <nvpair id="nv-21" name="migration-threshold" value="2"/>
          </meta_attributes>
          <primitive id="cln0gm0" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="op-22" name="monitor" interval="10s" role="Slave"/>
              <op id="op-23" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
          <primitive id="cln0gm1" class="ocf" provider="pacemaker" type="Stateful">
            <utilization id="utilization-26">
              <nvpair id="nv-27" name="cpu" value="2"/>
            </utilization>
            <operations>
              <op id="op-24" name="monitor" interval="10s" role="Slave"/>
              <op id="op-25" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
          <primitive id="cln0gm2" class="ocf" provider="pacemaker" type="Stateful">
            <utilization id="utilization-30">
              <nvpair id="nv-31" name="cpu" value="1"/>
            </utilization>
            <operations>
              <op id="op-28" name="monitor" interval="10s" role="Slave"/>
              <op id="op-29" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
          <primitive id="cln0gm3" class="ocf" provider="pacemaker" type="Stateful">
            <utilization id="utilization-32">
              <nvpair id="nv-33" name="cpu" value="2"/>
              <nvpair id="nv-34" name="memory" value="1"/>
            </utilization>
          </primitive>
        </group>
      </clone>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-35">
          <nvpair id="nv-36" name="resource-stickiness" value="10"/>
          <nvpair id="nv-37" name="globally-unique" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-38" name="monitor" interval="10s" on-fail="restart"/>
            <op id="op-39" name="monitor" interval="20s" role="Stopped"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="col-40" rsc="cln1" with-rsc="cln0" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-41">
          <nvpair id="nv-42" name="master-cln0gm0" value="5"/>
          <nvpair id="nv-43" name="master-cln0gm1" value="10"/>
          <nvpair id="nv-44" name="master-cln0gm2" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0gm0" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0gm0_last_0" operation_key="cln0gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0gm0_monitor_10000" operation_key="cln0gm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln0gm1" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0gm1_last_0" operation_key="cln0gm1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0gm1_monitor_10000" operation_key="cln0gm1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln0gm2" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0gm2_last_0" operation_key="cln0gm2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0gm2_monitor_10000" operation_key="cln0gm2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln0gm3" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0gm3_last_0" operation_key="cln0gm3_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln1p:0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln1p:0_last_0" operation_key="cln1p:0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p:0_monitor_10000" operation_key="cln1p:0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
