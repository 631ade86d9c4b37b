<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="stonith-action" value="reboot"/>
        <nvpair id="nv-5" name="shutdown-lock" value="true"/>
        <nvpair id="nv-6" name="shutdown-lock-limit" value="1h"/>
        <nvpair id="nv-7" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="6"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <bundle id="bun0">
        <docker image="pcmk:http" replicas="1"/>
        <network ip-range-start="192.168.0.131" host-netmask="24"/>
        <primitive id="bun0p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-9" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </bundle>
      <bundle id="bun1">
        <docker image="pcmk:http" replicas="3" promoted-max="1"/>
        <network control-port="3121"/>
        <storage>
          <storage-mapping id="map-10" source-dir="/srv" target-dir="/var/www"/>
        </storage>
        <primitive id="bun1p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-11" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </bundle>
      <primitive id="vm2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="allow-migrate" value="true"/>
          <nvpair id="nv-15" name="remote-node" value="guest2"/>
        </meta_attributes>
        <operations>
          <op id="op-12" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-17">
          <nvpair id="nv-18" name="target-role" value="Started"/>
          <nvpair id="nv-19" name="requires" value="quorum"/>
        </meta_attributes>
        <operations>
          <op id="op-16" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-20" rsc="rsc3">
        <rule id="rule-21" score="INFINITY">
          <expression id="expr-22" attribute="#kind" operation="not_defined"/>
        </rule>
      </rsc_location>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="nv-8" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vm2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm2_last_0" operation_key="vm2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="guest2" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="guest2_last_0" operation_key="guest2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-docker-0" type="docker" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-docker-0_last_0" operation_key="bun0-docker-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-docker-0_monitor_60000" operation_key="bun0-docker-0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-ip-192.168.0.131" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-ip-192.168.0.131_last_0" operation_key="bun0-ip-192.168.0.131_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-ip-192.168.0.131_monitor_60000" operation_key="bun0-ip-192.168.0.131_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun0-0_last_0" operation_key="bun0-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun1-docker-1" type="docker" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun1-docker-1_last_0" operation_key="bun1-docker-1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun1-docker-1_monitor_60000" operation_key="bun1-docker-1_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun1-1" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun1-1_last_0" operation_key="bun1-1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun1-docker-2" type="docker" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun1-docker-2_last_0" operation_key="bun1-docker-2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun1-docker-2_monitor_60000" operation_key="bun1-docker-2_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun1-2" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun1-2_last_0" operation_key="bun1-2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="guest2" uname="guest2" in_ccm="true" node_fenced="0">
      <lrm id="guest2">
        <lrm_resources>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="bun0-0" uname="bun0-0" in_ccm="true" node_fenced="0">
      <lrm id="bun0-0">
        <lrm_resources>
          <lrm_resource id="bun0p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0p_last_0" operation_key="bun0p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="bun0-0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="bun1-1" uname="bun1-1" in_ccm="true" node_fenced="0">
      <transient_attributes id="bun1-1">
        <instance_attributes id="instance_attributes-23">
          <nvpair id="nv-24" name="master-bun1p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="bun1-1">
        <lrm_resources>
          <lrm_resource id="bun1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun1p_last_0" operation_key="bun1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="bun1-1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="bun1p_monitor_10000" operation_key="bun1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="bun1-1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="bun1-2" uname="bun1-2" in_ccm="true" node_fenced="0">
      <transient_attributes id="bun1-2">
        <instance_attributes id="instance_attributes-25">
          <nvpair id="nv-26" name="master-bun1p" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="bun1-2">
        <lrm_resources>
          <lrm_resource id="bun1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun1p_last_0" operation_key="bun1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="bun1-2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="bun1p_monitor_10000" operation_key="bun1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="bun1-2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
