<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-4" name="stonith-enabled" value="false"/>
        <nvpair id="nv-5" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-6" name="stonith-action" value="off"/>
        <nvpair id="nv-7" name="node-pending-timeout" value="10min"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="5"/>
          <nvpair id="nv-3" name="memory" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="vm0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-11">
          <nvpair id="nv-12" name="allow-migrate" value="true"/>
          <nvpair id="nv-13" name="remote-node" value="guest0"/>
        </meta_attributes>
        <operations>
          <op id="op-9" name="monitor" interval="10s" on-fail="demote" start-delay="0"/>
          <op id="op-10" name="start" interval="0" timeout="30s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="priority" value="0"/>
          <nvpair id="nv-16" name="migration-threshold" value="2"/>
          <nvpair id="nv-17" name="promotable" value="true"/>
          <nvpair id="nv-18" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-19" name="monitor" interval="10s" role="Slave" enabled="false"/>
            <op id="op-20" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="vm2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-22">
          <nvpair id="nv-23" name="allow-migrate" value="true"/>
          <nvpair id="nv-24" name="remote-node" value="guest2"/>
          <nvpair id="nv-25" name="remote-allow-migrate" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-21" name="monitor" interval="10s" on-fail="restart"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-28">
          <nvpair id="nv-29" name="master-cln1p" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm0_last_0" operation_key="vm0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="guest0" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="guest0_last_0" operation_key="guest0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="00000000000000000000000000000000" op-secure-params=" y " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_10000" operation_key="cln1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="vm2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm2_last_0" operation_key="vm2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="guest2" type="remote" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="guest2_last_0" operation_key="guest2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state remote_node="true" id="guest2" uname="guest2" in_ccm="true" node_fenced="0">
      <transient_attributes id="guest2">
        <instance_attributes id="instance_attributes-26">
          <nvpair id="nv-27" name="master-cln1p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="guest2">
        <lrm_resources>
          <lrm_resource id="vm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm0_last_0" operation_key="vm0_migrate_to_0" operation="migrate_to" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="guest2" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" migrate_source="guest2" migrate_target="node1"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="guest2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_10000" operation_key="cln1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="guest2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="vm2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vm2_last_0" operation_key="vm2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="guest2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="false" standby="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
