<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-7" name="stonith-enabled" value="true"/>
        <nvpair id="nv-8" name="no-quorum-policy" value="ignore"/>
        <nvpair id="nv-9" name="node-health-strategy" value="progressive"/>
        <nvpair id="nv-10" name="node-health-base" value="5"/>
        <nvpair id="nv-11" name="stop-orphan-resources" value="false"/>
        <nvpair id="nv-12" name="startup-fencing" value="false"/>
        <nvpair id="nv-13" name="cluster-delay" value="30s"/>
        <nvpair id="nv-14" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
          <nvpair id="nv-3" name="preference" value="-10"/>
          <nvpair id="nv-4" name="maintenance" value="true"/>
        </instance_attributes>
        <utilization id="utilization-5">
          <nvpair id="nv-6" name="cpu" value="6"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <template id="tpl-rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-31">
          <nvpair id="nv-32" name="resource-stickiness" value="33"/>
        </meta_attributes>
      </template>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-22">
          <nvpair id="nv-23" name="priority" value="13"/>
        </meta_attributes>
        <operations>
          <op id="op-21" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-24">
          <nvpair id="nv-25" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-27">
            <nvpair id="nv-28" name="cpu" value="1"/>
          </utilization>
          <operations>
            <op id="op-26" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc2" template="tpl-rsc2">
        <meta_attributes id="meta_attributes-29">
          <nvpair id="nv-30" name="resource-stickiness" value="1"/>
        </meta_attributes>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-33" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-34" rsc="cln1" score="-100" node="node1"/>
      <rsc_location id="loc-35" rsc-pattern="!cln">
        <rule id="rule-36" score="-100">
          <expression id="expr-37" attribute="preference" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_ticket id="tick-38" rsc="cln1" ticket="ticketA" loss-policy="freeze"/>
      <rsc_location id="loc-39" rsc="cln1">
        <rule id="rule-40" score="1">
          <date_expression id="date-41" operation="in_range" start="2023-11-01">
            <duration id="dur-42" days="2"/>
          </date_expression>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-15" score="0" boolean-op="or">
          <date_expression id="date-16" operation="in_range" start="2023-11-01">
            <duration id="dur-17" days="2"/>
          </date_expression>
          <date_expression id="date-18" operation="lt" end="2023-01-01"/>
        </rule>
        <nvpair id="nv-19" name="resource-stickiness" value="7"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="nv-20" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc0_monitor_10000" operation_key="rsc0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="true"/>
    </tickets>
  </status>
</cib>
