<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-21" name="stonith-enabled" value="false"/>
        <nvpair id="nv-22" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-23" name="placement-strategy" value="utilization"/>
        <nvpair id="nv-24" name="maintenance-mode" value="true"/>
        <nvpair id="nv-25" name="startup-fencing" value="false"/>
        <nvpair id="nv-26" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="preference" value="200"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-5">
          <nvpair id="nv-6" name="site" value="a"/>
          <nvpair id="nv-7" name="preference" value="200"/>
        </instance_attributes>
        <utilization id="utilization-8">
          <nvpair id="nv-9" name="cpu" value="4"/>
          <nvpair id="nv-10" name="memory" value="1"/>
        </utilization>
      </node>
      <node id="3" uname="node3">
        <instance_attributes id="instance_attributes-11">
          <nvpair id="nv-12" name="preference" value="10"/>
        </instance_attributes>
        <utilization id="utilization-13">
          <nvpair id="nv-14" name="cpu" value="2"/>
        </utilization>
      </node>
      <node id="4" uname="node4">
        <instance_attributes id="instance_attributes-15">
          <nvpair id="nv-16" name="standby" value="true"/>
        </instance_attributes>
        <utilization id="utilization-17">
          <nvpair id="nv-18" name="cpu" value="5"/>
        </utilization>
      </node>
      <node id="5" uname="node5">
        <utilization id="utilization-19">
          <nvpair id="nv-20" name="cpu" value="5"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <bundle id="bun0">
        <docker image="pcmk:http" replicas="3"/>
        <network ip-range-start="192.168.0.131" host-netmask="24"/>
      </bundle>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-34">
          <nvpair id="nv-35" name="resource-stickiness" value="10"/>
        </meta_attributes>
        <operations>
          <op id="op-33" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-27" score="0">
          <date_expression id="date-28" operation="in_range" start="2023-12-01" end="2024-01-01"/>
        </rule>
        <nvpair id="nv-29" name="resource-stickiness" value="7"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <rule id="rule-31">
          <op_expression id="oexpr-32" name="start"/>
        </rule>
        <nvpair id="nv-30" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-36">
          <nvpair id="nv-37" name="shutdown" value="1600000000"/>
          <nvpair id="nv-38" name="maintenance" value="true"/>
          <nvpair id="nv-39" name="fail-count-rsc1#stop_0" value="INFINITY"/>
          <nvpair id="nv-40" name="last-failure-rsc1#stop_0" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_last_failure_0" operation_key="rsc1_stop_0" operation="stop" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:7;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="down" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="down" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node3" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="4" uname="node4" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="bun0-docker-0" type="docker" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-docker-0_last_0" operation_key="bun0-docker-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-docker-0_monitor_60000" operation_key="bun0-docker-0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-ip-192.168.0.131" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-ip-192.168.0.131_last_0" operation_key="bun0-ip-192.168.0.131_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-ip-192.168.0.131_monitor_60000" operation_key="bun0-ip-192.168.0.131_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-docker-1" type="docker" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-docker-1_last_0" operation_key="bun0-docker-1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-docker-1_monitor_60000" operation_key="bun0-docker-1_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-ip-192.168.0.132" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-ip-192.168.0.132_last_0" operation_key="bun0-ip-192.168.0.132_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-ip-192.168.0.132_monitor_60000" operation_key="bun0-ip-192.168.0.132_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node4" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="5" uname="node5" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="5">
        <lrm_resources>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node5" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="bun0-docker-2" type="docker" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-docker-2_last_0" operation_key="bun0-docker-2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node5" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-docker-2_monitor_60000" operation_key="bun0-docker-2_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node5" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-ip-192.168.0.133" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-ip-192.168.0.133_last_0" operation_key="bun0-ip-192.168.0.133_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node5" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-ip-192.168.0.133_monitor_60000" operation_key="bun0-ip-192.168.0.133_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node5" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
    </tickets>
  </status>
</cib>
