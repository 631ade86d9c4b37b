<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-15" name="stonith-enabled" value="true"/>
        <nvpair id="nv-16" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-17" name="stop-orphan-actions" value="false"/>
        <nvpair id="nv-18" name="concurrent-fencing" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
          <nvpair id="nv-3" name="preference" value="x"/>
        </instance_attributes>
        <utilization id="utilization-4">
          <nvpair id="nv-5" name="cpu" value="6"/>
          <nvpair id="nv-6" name="memory" value="6"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <utilization id="utilization-7">
          <nvpair id="nv-8" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="3" uname="node3">
        <instance_attributes id="instance_attributes-9">
          <nvpair id="nv-10" name="#health-disk" value="green"/>
        </instance_attributes>
        <utilization id="utilization-11">
          <nvpair id="nv-12" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="4" uname="node4">
        <utilization id="utilization-13">
          <nvpair id="nv-14" name="cpu" value="5"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-19">
          <nvpair id="nv-20" name="maintenance" value="true"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-21" name="monitor" interval="10s" on-fail="ignore" enabled="false"/>
          </operations>
        </primitive>
      </clone>
      <group id="grp1">
        <meta_attributes id="meta_attributes-22">
          <nvpair id="nv-23" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-24" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-25" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-26">
          <nvpair id="nv-27" name="allow-migrate" value="true"/>
          <nvpair id="nv-28" name="resource-stickiness" value="1"/>
        </meta_attributes>
      </primitive>
      <group id="grp3">
        <meta_attributes id="meta_attributes-29">
          <nvpair id="nv-30" name="critical" value="false"/>
        </meta_attributes>
        <primitive id="grp3m0" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="rare-44" score="1000">
            <nvpair id="nv-45" name="requires" value="nothing"/>
          </meta_attributes>
        </primitive>
      </group>
      <clone id="cln4">
        <meta_attributes id="meta_attributes-31">
          <nvpair id="nv-32" name="multiple-active" value="stop_only"/>
        </meta_attributes>
        <primitive id="cln4p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-33" name="monitor" interval="10s" on-fail="restart"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-34" name="monitor" interval="120s">
            <instance_attributes id="opparam-46">
              <nvpair id="nv-47" name="fake" value="1"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="set-35" kind="Optional">
        <resource_set id="rset-36">
          <resource_ref id="cln0"/>
          <resource_ref id="grp1"/>
        </resource_set>
        <resource_set id="rset-37" require-all="false" sequential="false">
          <resource_ref id="rsc2"/>
          <resource_ref id="grp3"/>
        </resource_set>
      </rsc_order>
      <rsc_order id="set-38" kind="Optional">
        <resource_set id="rset-39" sequential="false" require-all="false">
          <resource_ref id="cln0"/>
        </resource_set>
        <resource_set id="rset-40">
          <resource_ref id="grp1"/>
          <resource_ref id="rsc2"/>
          <resource_ref id="grp3"/>
          <resource_ref id="cln4"/>
        </resource_set>
      </rsc_order>
      <rsc_order id="ord-41" first="grp1" then="grp3" kind="Serialize"/>
      <rsc_colocation id="col-42" rsc="grp3" with-rsc="grp1" score="INFINITY"/>
      <rsc_order id="ord-43" first="grp1" then="rsc2" kind="Optional" first-action="stop" then-action="stop"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp3m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp3m0_last_0" operation_key="grp3m0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln4p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4p_last_0" operation_key="cln4p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="banned" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln4p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4p_last_0" operation_key="cln4p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln4p_monitor_10000" operation_key="cln4p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln4p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4p_last_0" operation_key="cln4p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln4p_monitor_10000" operation_key="cln4p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="4" uname="node4" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp3m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp3m0_last_0" operation_key="grp3m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp3m0_monitor_10000" operation_key="grp3m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln4p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4p_last_0" operation_key="cln4p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="true" standby="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
