<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="true"/>
        <nvpair id="nv-6" name="placement-strategy" value="utilization"/>
        <nvpair id="nv-7" name="maintenance-mode" value="true"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-9" name="monitor" interval="20s" role="Stopped"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-11">
          <nvpair id="nv-12" name="priority" value="3"/>
        </meta_attributes>
        <operations>
          <op id="op-10" name="monitor" interval="10s" on-fail="block"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="migration-threshold" value="2"/>
          <nvpair id="nv-15" name="promotable" value="true"/>
          <nvpair id="nv-16" name="interleave" value="true"/>
          <nvpair id="nv-17" name="ordered" value="true"/>
          <nvpair id="nv-18" name="clone-max" value="3"/>
          <nvpair id="nv-19" name="globally-unique" value="true"/>
          <nvpair id="nv-20" name="clone-node-max" value="2"/>
          <nvpair id="nv-52" name="clone-min" value="2"/>
        </meta_attributes>
        <group id="cln2g">
          <meta_attributes id="meta_attributes-21">
            <nvpair id="nv-22" name="resource-stickiness" value="1"/>
            <nvpair id="nv-23" name="target-role" value="Started"/>
            <nvpair id="nv-51" name="collocated" value="false"/>
            <nvpair id="nv-53" name="collocated" value="false"/>
          </meta_attributes>
          <primitive id="cln2gm0" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="op-24" name="monitor" interval="10s" role="Slave"/>
              <op id="op-25" name="monitor" interval="11s" role="Master"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-26">
          <nvpair id="nv-27" name="promotable" value="true"/>
          <nvpair id="nv-28" name="clone-max" value="3"/>
          <nvpair id="nv-29" name="globally-unique" value="true"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <clone id="cln4">
        <meta_attributes id="meta_attributes-30">
          <nvpair id="nv-31" name="priority" value="13"/>
          <nvpair id="nv-32" name="promotable" value="true"/>
          <nvpair id="nv-33" name="promoted-max" value="2"/>
          <nvpair id="nv-34" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln4p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-35" name="monitor" interval="10s" role="Slave"/>
            <op id="op-36" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-37" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-38" rsc="cln2">
        <rule id="rule-39" score="-INFINITY" boolean-op="or">
          <expression id="expr-40" attribute="site" operation="ne" value="cluster"/>
          <date_expression id="date-41" operation="in_range" start="2023-12-01">
            <duration id="dur-42" months="2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="loc-43" rsc="cln2" score="1" node="node1"/>
      <rsc_location id="loc-44" rsc="cln2">
        <rule id="rule-45" score="0">
          <expression id="expr-46" attribute="#uname" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="set-47" score="-INFINITY">
        <resource_set id="rset-48">
          <resource_ref id="rsc0"/>
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-49">
          <nvpair id="nv-50" name="master-cln3p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln2gm0" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln2gm0_last_0" operation_key="cln2gm0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln3p:0" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln3p:0_last_0" operation_key="cln3p:0_promote_0" operation="promote" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln3p:0_monitor_11000" operation_key="cln3p:0_monitor_11000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:8:00000000-0000-0000-0000-000000000000" transition-magic="0:8;3:1:8:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="8" op-status="0" interval="11000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln4p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln4p_last_0" operation_key="cln4p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1699999990" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln4p_monitor_10000" operation_key="cln4p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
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
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
