<cib validate-with="pacemaker-2.10" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="false"/>
        <nvpair id="nv-6" name="placement-strategy" value="balanced"/>
        <nvpair id="nv-7" name="node-pending-timeout" value="10min"/>
        <nvpair id="nv-8" name="concurrent-fencing" value="false"/>
        <nvpair id="nv-21" name="default-resource-stickiness" value="30"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="5"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-10">
          <nvpair id="nv-11" name="cpu" value="2"/>
        </utilization>
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="priority" value="10"/>
          <nvpair id="nv-14" name="migration-threshold" value="2"/>
        </meta_attributes>
        <operations>
          <op id="op-9" name="monitor" interval="10s">
            <instance_attributes id="opparam-22">
              <nvpair id="nv-23" name="fake" value="1"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
      <group id="grp1">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
        <primitive id="grp1m0" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-17" name="monitor" interval="10s"/>
            <op id="op-18" name="start" interval="0" timeout="30s"/>
          </operations>
        </primitive>
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-19">
            <nvpair id="nv-20" name="cpu" value="3"/>
          </utilization>
        </primitive>
      </group>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="00000000000000000000000000000000" op-force-restart=" x " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc0_monitor_10000" operation_key="rsc0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true"/>
      <ticket_state id="ticketB" granted="true"/>
    </tickets>
  </status>
</cib>
