<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="true"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-5" name="symmetric-cluster" value="false"/>
        <nvpair id="nv-6" name="node-health-strategy" value="only-green"/>
        <nvpair id="nv-7" name="node-health-red" value="-100"/>
        <nvpair id="nv-8" name="node-health-green" value="10"/>
        <nvpair id="nv-9" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="remote0" class="ocf" provider="pacemaker" type="remote">
        <instance_attributes id="instance_attributes-17">
          <nvpair id="nv-18" name="reconnect_interval" value="60s"/>
        </instance_attributes>
        <operations>
          <op id="op-16" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-19">
          <nvpair id="nv-20" name="resource-stickiness" value="10"/>
        </meta_attributes>
      </primitive>
      <primitive id="remote2" class="ocf" provider="pacemaker" type="remote">
        <operations>
          <op id="op-21" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-22">
          <nvpair id="nv-23" name="target-role" value="Stopped"/>
          <nvpair id="nv-24" name="interleave" value="true"/>
          <nvpair id="nv-25" name="clone-max" value="0"/>
          <nvpair id="nv-26" name="globally-unique" value="true"/>
          <nvpair id="nv-27" name="clone-node-max" value="2"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-28" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-29" name="monitor" interval="10s" on-fail="demote"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-30" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-31" rsc="remote2">
        <rule id="rule-32" score="1" boolean-op="or">
          <expression id="expr-33" attribute="#uname" operation="ne" value="remote"/>
          <rule id="rule-34" boolean-op="or">
            <expression id="expr-35" attribute="preference" operation="gte" value="5.5" type="integer"/>
            <expression id="expr-36" attribute="site" operation="not_defined"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="loc-37" rsc="remote0" score="100" node="node1"/>
      <rsc_location id="loc-38" rsc="rsc1" score="100" node="remote0"/>
      <rsc_location id="loc-39" rsc-pattern="grp" score="1" node="node1"/>
      <rsc_colocation id="col-40" rsc="cln3" with-rsc="remote0" score="-100"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-10">
          <rsc_expression id="rexpr-11" class="ocf" provider="heartbeat"/>
        </rule>
        <nvpair id="nv-12" name="resource-stickiness" value="7"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <rule id="rule-14">
          <op_expression id="oexpr-15" name="monitor"/>
        </rule>
        <nvpair id="nv-13" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="remote0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="remote0_last_0" operation_key="remote0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="remote0_monitor_60000" operation_key="remote0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="remote2" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="remote2_last_0" operation_key="remote2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="rsc4" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="6:3;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="3" op-status="6" interval="0" last-rc-change="1699999990" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc4_monitor_10000" operation_key="rsc4_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:7;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="7" op-status="0" interval="120000" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="remote0" uname="remote0" in_ccm="true" node_fenced="0">
      <lrm id="remote0">
        <lrm_resources>
          <lrm_resource id="cln3p:0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3p:0_last_0" operation_key="cln3p:0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="remote0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="remote0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="remote2" uname="remote2" in_ccm="true" node_fenced="0">
      <lrm id="remote2">
        <lrm_resources>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="remote2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
