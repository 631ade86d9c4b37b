<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-7" name="stonith-enabled" value="true"/>
        <nvpair id="nv-8" name="symmetric-cluster" value="false"/>
        <nvpair id="nv-9" name="cluster-delay" value="30s"/>
        <nvpair id="nv-10" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="6"/>
        </utilization>
        <instance_attributes id="instance_attributes-43">
          <nvpair id="nv-44" name="#node-unfenced" value="1600000000"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-3">
          <nvpair id="nv-4" name="site" value="a"/>
          <nvpair id="nv-45" name="#node-unfenced" value="1600000000"/>
        </instance_attributes>
        <utilization id="utilization-5">
          <nvpair id="nv-6" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="rare-41">
          <nvpair id="nv-42" name="requires" value="unfencing"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-11" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="ruled-14">
          <rule id="rule-15" score="0" boolean-op="or">
            <date_expression id="date-16" operation="in_range" start="2023-11-01" end="2024-01-01"/>
            <date_expression id="date-17" operation="lt" end="2023-01-01"/>
          </rule>
          <nvpair id="nv-18" name="priority" value="13"/>
        </meta_attributes>
        <meta_attributes id="meta_attributes-19">
          <nvpair id="nv-20" name="promotable" value="true"/>
          <nvpair id="nv-21" name="interleave" value="true"/>
          <nvpair id="nv-22" name="notify" value="true"/>
          <nvpair id="nv-23" name="clone-max" value="3"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <utilization id="utilization-26">
            <nvpair id="nv-27" name="cpu" value="2"/>
            <nvpair id="nv-28" name="memory" value="3"/>
          </utilization>
          <operations>
            <op id="op-24" name="monitor" interval="10s" role="Slave"/>
            <op id="op-25" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <meta_attributes id="meta_attributes-30">
          <nvpair id="nv-31" name="provides" value="unfencing"/>
          <nvpair id="nv-40" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="op-29" name="monitor" interval="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-33" rsc="rsc0" score="INFINITY" node="node2"/>
      <rsc_location id="loc-34" rsc="cln1" score="100" node="node1" resource-discovery="always"/>
      <rsc_location id="loc-35" rsc="cln1" score="5000" node="node2"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="level-32" target="node1" index="1" devices="Fencing"/>
    </fencing-topology>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-36">
          <nvpair id="nv-37" name="master-cln1p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_10000" operation_key="cln1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-38">
          <nvpair id="nv-39" name="master-cln1p" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc0_monitor_10000" operation_key="rsc0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_10000" operation_key="cln1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
