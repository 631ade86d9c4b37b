<cib validate-with="pacemaker-3.5" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-6" name="stonith-enabled" value="true"/>
        <nvpair id="nv-7" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="2"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="2"/>
          <nvpair id="nv-5" name="memory" value="7"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-8">
          <nvpair id="nv-9" name="resource-stickiness" value="200"/>
          <nvpair id="nv-10" name="promotable" value="true"/>
          <nvpair id="nv-11" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="pacemaker" type="Stateful">
          <utilization id="utilization-13">
            <nvpair id="nv-14" name="cpu" value="3"/>
            <nvpair id="nv-15" name="memory" value="3"/>
          </utilization>
          <operations>
            <op id="op-12" name="start" interval="0" timeout="30s" on-fail="block"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-16" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-17" rsc="cln0">
        <rule id="rule-18" score-attribute="preference">
          <expression id="expr-19" attribute="preference" operation="gte" value="20" type="integer"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_promote_0" operation="promote" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_11000" operation_key="cln0p_monitor_11000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:8:00000000-0000-0000-0000-000000000000" transition-magic="0:8;3:1:8:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="8" op-status="0" interval="11000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="nack" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-20">
          <nvpair id="nv-21" name="master-cln0p" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
