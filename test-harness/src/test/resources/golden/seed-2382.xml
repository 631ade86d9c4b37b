<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="symmetric-cluster" value="false"/>
        <nvpair id="nv-5" name="concurrent-fencing" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-9">
          <nvpair id="nv-10" name="is-managed" value="false"/>
          <nvpair id="nv-11" name="critical" value="false"/>
          <nvpair id="nv-12" name="promotable" value="true"/>
          <nvpair id="nv-13" name="promoted-max" value="1"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-14" name="monitor" interval="10s" role="Slave"/>
            <op id="op-15" name="monitor" interval="11s" role="Master"/>
            <op id="op-16" name="monitor" interval="20s" role="Stopped"/>
            <op id="op-17" name="start" interval="0" timeout="30s" on-fail="ignore"/>
          </operations>
        </primitive>
      </clone>
      <group id="grp1">
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-20">
            <nvpair id="nv-21" name="cpu" value="2"/>
            <nvpair id="nv-22" name="memory" value="2"/>
          </utilization>
          <operations>
            <op id="op-18" name="monitor" interval="10s"/>
            <op id="op-19" name="stop" interval="0" on-fail="ignore"/>
          </operations>
        </primitive>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <group id="grp2">
        <primitive id="grp2m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-23" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp2m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-24" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp2m2" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-25" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <clone id="cln3">
        <meta_attributes id="ruled-28">
          <rule id="rule-29" score="0" boolean-op="or">
            <date_expression id="date-30" operation="lt" end="2023-01-01"/>
            <date_expression id="date-31" operation="date_spec">
              <date_spec id="spec-32" hours="9-23" weekdays="1-5"/>
            </date_expression>
          </rule>
          <nvpair id="nv-33" name="priority" value="13"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-26">
          <nvpair id="nv-27" name="migration-threshold" value="3"/>
          <nvpair id="nv-34" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-35" name="monitor" interval="10s" role="Slave"/>
            <op id="op-36" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln4">
        <meta_attributes id="meta_attributes-37">
          <nvpair id="nv-38" name="resource-stickiness" value="1"/>
          <nvpair id="nv-39" name="promotable" value="true"/>
          <nvpair id="nv-40" name="promoted-max" value="2"/>
          <nvpair id="nv-41" name="interleave" value="true"/>
          <nvpair id="nv-42" name="ordered" value="true"/>
          <nvpair id="nv-43" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln4p" class="ocf" provider="pacemaker" type="Stateful">
          <utilization id="utilization-46">
            <nvpair id="nv-47" name="cpu" value="3"/>
          </utilization>
          <operations>
            <op id="op-44" name="monitor" interval="10s" role="Slave"/>
            <op id="op-45" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln5">
        <meta_attributes id="meta_attributes-48">
          <nvpair id="nv-49" name="migration-threshold" value="2"/>
          <nvpair id="nv-50" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cln5p" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
    </resources>
    <constraints>
      <rsc_ticket id="tick-52" rsc="cln3" ticket="ticketA" loss-policy="fence" rsc-role="Master"/>
      <rsc_colocation id="col-53" rsc="grp2" with-rsc="grp1" score="-INFINITY"/>
      <rsc_location id="loc-54" rsc-pattern="^rsc([0-9])" score="5000" node="node1"/>
      <rsc_location id="loc-55" rsc="grp1">
        <rule id="rule-56" score="1">
          <date_expression id="date-57" operation="gt" start="2023-01-01"/>
        </rule>
      </rsc_location>
      <rsc_ticket id="tick-58" rsc="cln5" ticket="ticketB" loss-policy="stop"/>
      <rsc_location id="loc-59" rsc="cln4">
        <rule id="rule-60" score="INFINITY" boolean-op="or" role="Master">
          <expression id="expr-61" attribute="#uname" operation="ne" value="remote"/>
          <expression id="expr-62" attribute="site" operation="ne" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_ticket id="tick-63" rsc="cln5" ticket="ticketA" loss-policy="demote" rsc-role="Master"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="nv-6" name="resource-stickiness" value="1"/>
        <nvpair id="nv-7" name="migration-threshold" value="1"/>
        <nvpair id="nv-8" name="failure-timeout" value="20000d"/>
      </meta_attributes>
    </rsc_defaults>
    <tags>
      <tag id="tag0">
        <obj_ref id="cln0"/>
        <obj_ref id="grp1"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-64">
          <nvpair id="nv-65" name="master-cln3p" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m0_monitor_10000" operation_key="grp1m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m0_last_0" operation_key="grp2m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m0_monitor_10000" operation_key="grp2m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m1_last_0" operation_key="grp2m1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp2m2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m2_last_0" operation_key="grp2m2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln3p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln3p_last_0" operation_key="cln3p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln3p_monitor_10000" operation_key="cln3p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln4p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln4p_last_0" operation_key="cln4p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="false"/>
    </tickets>
  </status>
</cib>
