<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="demote"/>
        <nvpair id="nv-5" name="symmetric-cluster" value="false"/>
        <nvpair id="nv-6" name="concurrent-fencing" value="true"/>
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
      <bundle id="bun0">
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="target-role" value="Started"/>
        </meta_attributes>
        <docker image="pcmk:http" replicas="1"/>
        <network ip-range-start="192.168.0.131" host-netmask="24"/>
        <primitive id="bun0p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-12" name="monitor" interval="10s">
              <meta_attributes id="opmeta-21">
                <nvpair id="nv-22" name="timeout" value="33s"/>
              </meta_attributes>
            </op>
          </operations>
        </primitive>
      </bundle>
      <group id="grp1">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="priority" value="2"/>
        </meta_attributes>
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <bundle id="bun2">
        <podman image="pcmk:http" replicas="3"/>
        <network ip-range-start="192.168.2.131" host-netmask="24"/>
        <primitive id="bun2p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-17" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </bundle>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-ruled">
        <rule id="rule-7" score="0" boolean-op="or">
          <date_expression id="date-8" operation="date_spec">
            <date_spec id="spec-9" hours="22" weekdays="6-7"/>
          </date_expression>
          <date_expression id="date-10" operation="lt" end="2024-06-01"/>
        </rule>
        <nvpair id="nv-11" name="resource-stickiness" value="7"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp1m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m0_last_0" operation_key="grp1m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m0_monitor_10000" operation_key="grp1m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="bun2-podman-0" type="podman" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun2-podman-0_last_0" operation_key="bun2-podman-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun2-podman-0_monitor_60000" operation_key="bun2-podman-0_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun2-ip-192.168.2.131" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun2-ip-192.168.2.131_last_0" operation_key="bun2-ip-192.168.2.131_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
            <lrm_rsc_op id="bun2-ip-192.168.2.131_monitor_60000" operation_key="bun2-ip-192.168.2.131_monitor_60000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="bun2-0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="bun2-0_last_0" operation_key="bun2-0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="bun2-0" uname="bun2-0" in_ccm="true" node_fenced="0">
      <transient_attributes id="bun2-0">
        <instance_attributes id="instance_attributes-18">
          <nvpair id="nv-19" name="fail-count-bun2p#monitor_10000" value="2"/>
          <nvpair id="nv-20" name="last-failure-bun2p#monitor_10000" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="bun2-0">
        <lrm_resources>
          <lrm_resource id="bun2p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="bun2p_last_0" operation_key="bun2p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="bun2-0" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="bun2p_monitor_10000" operation_key="bun2p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="bun2-0" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="bun2p_last_failure_0" operation_key="bun2p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:7;3:1:0:00000000-0000-0000-0000-000000000000" on_node="bun2-0" call-id="3" rc-code="7" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="false"/>
    </tickets>
  </status>
</cib>
