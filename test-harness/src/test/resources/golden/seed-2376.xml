<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="true"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="suicide"/>
        <nvpair id="nv-5" name="placement-strategy" value="balanced"/>
        <nvpair id="nv-6" name="stonith-action" value="off"/>
        <nvpair id="nv-7" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="4"/>
        </utilization>
        <instance_attributes id="instance_attributes-35">
          <nvpair id="nv-36" name="#node-unfenced" value="1600000000"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-8">
          <nvpair id="nv-9" name="priority" value="4"/>
          <nvpair id="nv-10" name="is-managed" value="false"/>
          <nvpair id="nv-11" name="migration-threshold" value="2"/>
          <nvpair id="nv-12" name="requires" value="quorum"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="rare-33">
            <nvpair id="nv-34" name="requires" value="unfencing"/>
          </meta_attributes>
          <operations>
            <op id="op-13" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <group id="grp1">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="priority" value="14"/>
          <nvpair id="nv-16" name="resource-stickiness" value="1"/>
        </meta_attributes>
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-18">
            <nvpair id="nv-19" name="cpu" value="3"/>
          </utilization>
          <operations>
            <op id="op-17" name="monitor" interval="20s" role="Stopped"/>
          </operations>
        </primitive>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-20" name="monitor" interval="10s"/>
            <op id="op-21" name="start" interval="0" timeout="30s" on-fail="block"/>
            <op id="op-22" name="stop" interval="0" on-fail="block"/>
          </operations>
        </primitive>
      </group>
      <group id="grp2">
        <primitive id="grp2m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-23" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp2m1" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-24">
            <nvpair id="nv-25" name="cpu" value="3"/>
            <nvpair id="nv-26" name="memory" value="1"/>
          </utilization>
        </primitive>
      </group>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-27" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-28" name="monitor" interval="120s" start-delay="1min"/>
        </operations>
      </primitive>
      <primitive id="Fencing1" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-30">
          <nvpair id="nv-31" name="provides" value="unfencing"/>
          <nvpair id="nv-32" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-29" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m0_monitor_10000" operation_key="grp1m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m0_last_0" operation_key="grp2m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m0_monitor_10000" operation_key="grp2m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m1_last_0" operation_key="grp2m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m1_monitor_10000" operation_key="grp2m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="8:190;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="190" op-status="8" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing1" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing1_last_0" operation_key="Fencing1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing1_monitor_120000" operation_key="Fencing1_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="Fencing1_last_failure_0" operation_key="Fencing1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:7;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="7" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
      <ticket_state id="ticketB" granted="true"/>
    </tickets>
  </status>
</cib>
