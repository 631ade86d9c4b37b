<cib validate-with="pacemaker-3.5" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-8" name="stonith-enabled" value="false"/>
        <nvpair id="nv-9" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-10" name="stop-all-resources" value="true"/>
        <nvpair id="nv-11" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="a"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="5"/>
          <nvpair id="nv-5" name="memory" value="7"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <utilization id="utilization-6">
          <nvpair id="nv-7" name="cpu" value="6"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-13">
          <nvpair id="nv-14" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="op-12" name="monitor" interval="10s" on-fail="fence">
            <meta_attributes id="opmeta-16">
              <nvpair id="nv-17" name="timeout" value="33s"/>
            </meta_attributes>
          </op>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-15" rsc="rsc0" score="100" node="node2" resource-discovery="exclusive"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="removed" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="removed_last_0" operation_key="removed_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="offline" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" last-granted="1600000000"/>
      <ticket_state id="ticketB" granted="true" standby="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
