<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="false"/>
        <nvpair id="nv-6" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-7" name="maintenance-mode" value="true"/>
        <nvpair id="nv-8" name="priority-fencing-delay" value="15s"/>
        <nvpair id="nv-9" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="preference" value="10"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="6"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="resource-stickiness" value="1"/>
          <nvpair id="nv-14" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-11" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="resource-stickiness" value="1"/>
          <nvpair id="nv-17" name="target-role" value="Stopped"/>
          <nvpair id="nv-18" name="multiple-active" value="stop_start"/>
          <nvpair id="nv-19" name="promotable" value="true"/>
          <nvpair id="nv-20" name="interleave" value="true"/>
          <nvpair id="nv-21" name="ordered" value="true"/>
          <nvpair id="nv-22" name="clone-max" value="4"/>
          <nvpair id="nv-60" name="globally-unique" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <meta_attributes id="rare-61" score="1000">
            <nvpair id="nv-62" name="target-role" value="Stopped"/>
          </meta_attributes>
          <operations>
            <op id="op-23" name="monitor" interval="20s" role="Stopped"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-24">
          <nvpair id="nv-25" name="promotable" value="true"/>
          <nvpair id="nv-26" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln2p" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-28">
          <nvpair id="nv-29" name="allow-migrate" value="true"/>
          <nvpair id="nv-30" name="multiple-active" value="stop_only"/>
        </meta_attributes>
        <operations>
          <op id="op-27" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-32">
          <nvpair id="nv-33" name="multiple-active" value="block"/>
          <nvpair id="nv-34" name="requires" value="fencing"/>
        </meta_attributes>
        <operations>
          <op id="op-31" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
      <group id="grp5">
        <meta_attributes id="ruled-37">
          <rule id="rule-38" score="0" boolean-op="or">
            <date_expression id="date-39" operation="gt" start="2024-06-01"/>
            <date_expression id="date-40" operation="lt" end="2023-01-01"/>
          </rule>
          <nvpair id="nv-41" name="resource-stickiness" value="13"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-35">
          <nvpair id="nv-36" name="critical" value="false"/>
        </meta_attributes>
        <primitive id="grp5m0" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-42">
            <nvpair id="nv-43" name="cpu" value="3"/>
            <nvpair id="nv-44" name="memory" value="1"/>
          </utilization>
        </primitive>
        <primitive id="grp5m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-45" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_order id="ord-46" first="cln1" then="grp5" kind="Optional" first-action="promote" then-action="start"/>
      <rsc_location id="loc-47" rsc="rsc3">
        <rule id="rule-48" score-attribute="preference">
          <rule id="rule-49" boolean-op="or">
            <expression id="expr-50" attribute="preference" operation="not_defined"/>
            <expression id="expr-51" attribute="#uname" operation="ne" value="a"/>
          </rule>
          <date_expression id="date-52" operation="date_spec">
            <date_spec id="spec-53" hours="22" weekdays="1-5"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_order id="ord-54" first="cln2" then="grp5" kind="Mandatory" symmetrical="false"/>
      <rsc_location id="loc-55" rsc="grp5m0" score="5000" node="node1"/>
      <rsc_location id="loc-56" rsc="grp5m0" score="INFINITY" node="node1"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="nv-10" name="resource-stickiness" value="50"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-57">
          <nvpair id="nv-58" name="master-cln1p" value="10"/>
          <nvpair id="nv-59" name="master-cln2p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_promote_0" operation="promote" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_11000" operation_key="cln1p_monitor_11000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:8:00000000-0000-0000-0000-000000000000" transition-magic="0:8;3:1:8:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="8" op-status="0" interval="11000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln2p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln2p_last_0" operation_key="cln2p_promote_0" operation="promote" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2p_monitor_11000" operation_key="cln2p_monitor_11000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:8:00000000-0000-0000-0000-000000000000" transition-magic="0:8;3:1:8:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="8" op-status="0" interval="11000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp5m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp5m0_last_0" operation_key="grp5m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp5m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp5m1_last_0" operation_key="grp5m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp5m1_monitor_10000" operation_key="grp5m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="true" standby="true"/>
    </tickets>
  </status>
</cib>
