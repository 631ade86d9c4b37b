<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-9" name="stonith-enabled" value="true"/>
        <nvpair id="nv-10" name="no-quorum-policy" value="stop"/>
        <nvpair id="nv-11" name="shutdown-lock" value="true"/>
        <nvpair id="nv-12" name="shutdown-lock-limit" value="10000d"/>
        <nvpair id="nv-13" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="2"/>
          <nvpair id="nv-3" name="memory" value="3"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-4">
          <nvpair id="nv-5" name="site" value="b"/>
          <nvpair id="nv-22" name="resource-discovery-enabled" value="false"/>
        </instance_attributes>
        <utilization id="utilization-6">
          <nvpair id="nv-7" name="cpu" value="2"/>
          <nvpair id="nv-8" name="memory" value="6"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="resource-stickiness" value="10"/>
          <nvpair id="nv-16" name="ordered" value="true"/>
          <nvpair id="nv-23" name="clone-min" value="2"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="rare-24" score="1000">
            <nvpair id="nv-25" name="is-managed" value="false"/>
          </meta_attributes>
          <operations>
            <op id="op-17" name="monitor" interval="10s" on-fail="restart"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="op-18" name="monitor" interval="120s" interval-origin="2020-01-01 00:00:00">
            <instance_attributes id="opparam-26">
              <nvpair id="nv-27" name="fake" value="1"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <fencing-topology>
      <fencing-level id="level-19" target="node2" index="1" devices="Fencing"/>
    </fencing-topology>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_last_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="Fencing_monitor_120000" operation_key="Fencing_monitor_120000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="120000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="instance_attributes-20">
          <nvpair id="nv-21" name="terminate" value="true"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false"/>
      <ticket_state id="ticketB" granted="false" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
