<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-6" name="stonith-enabled" value="true"/>
        <nvpair id="nv-7" name="no-quorum-policy" value="ignore"/>
        <nvpair id="nv-8" name="node-health-strategy" value="migrate-on-red"/>
        <nvpair id="nv-9" name="node-health-base" value="5"/>
        <nvpair id="nv-10" name="startup-fencing" value="false"/>
        <nvpair id="nv-11" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="a"/>
          <nvpair id="nv-3" name="preference" value="10"/>
        </instance_attributes>
        <utilization id="utilization-4">
          <nvpair id="nv-5" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="is-managed" value="false"/>
          <nvpair id="nv-14" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-16">
          <nvpair id="nv-17" name="cpu" value="1"/>
          <nvpair id="nv-18" name="memory" value="2"/>
        </utilization>
        <meta_attributes id="meta_attributes-19">
          <nvpair id="nv-20" name="target-role" value="Stopped"/>
          <nvpair id="nv-21" name="requires" value="nothing"/>
        </meta_attributes>
        <operations>
          <op id="op-15" name="monitor" interval="10s" on-fail="demote" enabled="false"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-22">
          <nvpair id="nv-23" name="promotable" value="true"/>
          <nvpair id="nv-24" name="interleave" value="true"/>
          <nvpair id="nv-25" name="notify" value="true"/>
          <nvpair id="nv-26" name="clone-max" value="1"/>
        </meta_attributes>
        <group id="cln2g">
          <meta_attributes id="meta_attributes-27">
            <nvpair id="nv-28" name="resource-stickiness" value="1"/>
            <nvpair id="nv-29" name="migration-threshold" value="2"/>
          </meta_attributes>
          <primitive id="cln2gm0" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="op-30" name="monitor" interval="10s" role="Slave"/>
              <op id="op-31" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
          <primitive id="cln2gm1" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="op-32" name="monitor" interval="10s" role="Slave"/>
              <op id="op-33" name="monitor" interval="11s" role="Master" on-fail="restart"/>
              <op id="op-34" name="monitor" interval="20s" role="Stopped"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-35" name="monitor" interval="10s"/>
          <op id="op-36" name="start" interval="0" timeout="30s" on-fail="stop"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-38">
          <nvpair id="nv-39" name="priority" value="5"/>
        </meta_attributes>
        <operations>
          <op id="op-37" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-40" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-41" rsc="cln0">
        <rule id="rule-42" score="1">
          <expression id="expr-43" attribute="preference" operation="eq" value="remote"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-44" rsc="rsc1" score="INFINITY" node="node1"/>
      <rsc_location id="loc-45" rsc="cln2">
        <rule id="rule-46" score-attribute="preference" boolean-op="or">
          <expression id="expr-47" attribute="site" operation="defined"/>
          <rule id="rule-48" boolean-op="or">
            <expression id="expr-49" attribute="preference" operation="lt" value="5.5" type="integer"/>
            <expression id="expr-50" attribute="preference" operation="not_defined"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="loc-51" rsc="rsc1" score="INFINITY" node="node1"/>
      <rsc_location id="loc-52" rsc="cln2" score="5000" node="node1"/>
      <rsc_location id="loc-53" rsc="cln2">
        <rule id="rule-54" score-attribute="site" boolean-op="or" role="Master">
          <expression id="expr-55" attribute="#uname" operation="ne" value="b"/>
          <expression id="expr-56" attribute="site" operation="ne" value="remote"/>
        </rule>
      </rsc_location>
      <rsc_ticket id="tick-57" rsc="raretag-65" ticket="ticketB"/>
      <rsc_order id="set-58" kind="Mandatory" symmetrical="false">
        <resource_set id="rset-59" sequential="true">
          <resource_ref id="rsc1"/>
        </resource_set>
        <resource_set id="rset-60" require-all="false" sequential="false">
          <resource_ref id="rsc3"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <tags>
      <tag id="raretag-65">
        <obj_ref id="rsc1"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-61">
          <nvpair id="nv-62" name="master-cln2gm1" value="10"/>
          <nvpair id="nv-63" name="fail-count-cln2gm1#monitor_10000" value="2"/>
          <nvpair id="nv-64" name="last-failure-cln2gm1#monitor_10000" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln2gm0" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln2gm0_last_0" operation_key="cln2gm0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln2gm1" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln2gm1_last_0" operation_key="cln2gm1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2gm1_monitor_10000" operation_key="cln2gm1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="cln2gm1_last_failure_0" operation_key="cln2gm1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="1" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
