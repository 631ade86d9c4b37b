<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-11" name="stonith-enabled" value="false"/>
        <nvpair id="nv-12" name="no-quorum-policy" value="freeze"/>
        <nvpair id="nv-13" name="enable-startup-probes" value="false"/>
        <nvpair id="nv-14" name="node-pending-timeout" value="10min"/>
        <nvpair id="nv-15" name="concurrent-fencing" value="true"/>
        <nvpair id="nv-33" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
          <nvpair id="nv-3" name="preference" value="200"/>
        </instance_attributes>
        <utilization id="utilization-4">
          <nvpair id="nv-5" name="cpu" value="5"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-6">
          <nvpair id="nv-7" name="site" value="a"/>
          <nvpair id="nv-8" name="preference" value="INFINITY"/>
        </instance_attributes>
        <utilization id="utilization-9">
          <nvpair id="nv-10" name="cpu" value="3"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <bundle id="bun0">
        <podman image="pcmk:http" replicas="2" promoted-max="1"/>
        <network ip-range-start="192.168.0.131" host-netmask="24"/>
        <primitive id="bun0p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-16" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </bundle>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-17">
          <nvpair id="nv-18" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-19" name="monitor" interval="10s" on-fail="block" enabled="false"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-20">
          <nvpair id="nv-21" name="priority" value="17"/>
        </meta_attributes>
        <primitive id="cln2p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-22" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-24">
          <nvpair id="nv-25" name="cpu" value="1"/>
        </utilization>
        <meta_attributes id="meta_attributes-26">
          <nvpair id="nv-27" name="priority" value="7"/>
          <nvpair id="nv-28" name="multiple-active" value="stop_only"/>
        </meta_attributes>
        <operations>
          <op id="op-23" name="monitor" interval="10s" on-fail="stop"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-29" rsc="rsc3" with-rsc="cln2" score="INFINITY"/>
      <rsc_colocation id="col-30" rsc="bun0" with-rsc="cln1" score="INFINITY" rsc-role="Master"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln1p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln2p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln2p_last_0" operation_key="cln2p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2p_monitor_10000" operation_key="cln2p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="rsc3_last_failure_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="1" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="bun0-podman-0" type="podman" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun0-podman-0_last_0" operation_key="bun0-podman-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-podman-0_monitor_60000" operation_key="bun0-podman-0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-ip-192.168.0.131" type="IPaddr2" class="ocf" provider="heartbeat" shutdown-lock="1699999000">
            <lrm_rsc_op id="bun0-ip-192.168.0.131_last_0" operation_key="bun0-ip-192.168.0.131_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun0-ip-192.168.0.131_monitor_60000" operation_key="bun0-ip-192.168.0.131_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun0-0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun0-0_last_0" operation_key="bun0-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-31">
          <nvpair id="nv-32" name="standby" value="true"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln1p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="bun0-0" uname="bun0-0" in_ccm="true" node_fenced="0">
      <lrm id="bun0-0">
        <lrm_resources>
          <lrm_resource id="bun0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun0p_last_0" operation_key="bun0p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="bun0-0" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" standby="true"/>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
