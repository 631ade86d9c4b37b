<cib validate-with="pacemaker-2.10" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="true"/>
        <nvpair id="nv-6" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-7" name="concurrent-fencing" value="true"/>
        <nvpair id="nv-39" name="default-resource-stickiness" value="30"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
          <nvpair id="nv-38" name="resource-discovery-enabled" value="false"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-9">
          <nvpair id="nv-10" name="priority" value="15"/>
        </meta_attributes>
        <operations>
          <op id="op-8" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-40" score="1000">
          <nvpair id="nv-41" name="failure-timeout" value="15s"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="priority" value="12"/>
        </meta_attributes>
        <operations>
          <op id="op-11" name="monitor" interval="10s"/>
          <op id="op-12" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
      <group id="grp2">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="resource-stickiness" value="10"/>
          <nvpair id="nv-17" name="failure-timeout" value="60s"/>
          <nvpair id="nv-18" name="requires" value="quorum"/>
        </meta_attributes>
        <primitive id="grp2m0" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="grp2m1" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-19">
            <nvpair id="nv-20" name="cpu" value="2"/>
          </utilization>
        </primitive>
      </group>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-21">
          <nvpair id="nv-22" name="resource-stickiness" value="200"/>
          <nvpair id="nv-23" name="target-role" value="Stopped"/>
          <nvpair id="nv-24" name="ordered" value="true"/>
          <nvpair id="nv-25" name="clone-max" value="1"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-26" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-27" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-28" rsc="cln3">
        <rule id="rule-29" score="INFINITY">
          <expression id="expr-30" attribute="preference" operation="eq" value="b"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-31" rsc-pattern="grp">
        <rule id="rule-32" score-attribute="preference">
          <expression id="expr-33" attribute="site" operation="defined"/>
          <expression id="expr-34" attribute="preference" operation="gte" value="20"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-35" rsc="rsc0" score="1" node="node1"/>
      <rsc_colocation id="col-36" rsc="rsc1" with-rsc="cln3" score="0"/>
      <rsc_location id="loc-37" rsc="rsc0" score="1" node="node1"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp2m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m0_last_0" operation_key="grp2m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m0_monitor_10000" operation_key="grp2m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m1_last_0" operation_key="grp2m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="00000000000000000000000000000000" op-secure-params=" y " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m1_monitor_10000" operation_key="grp2m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln3p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3p_last_0" operation_key="cln3p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="true" standby="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
