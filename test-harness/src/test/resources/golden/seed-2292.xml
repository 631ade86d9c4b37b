<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-5" name="stonith-enabled" value="false"/>
        <nvpair id="nv-6" name="no-quorum-policy" value="demote"/>
        <nvpair id="nv-7" name="placement-strategy" value="utilization"/>
        <nvpair id="nv-8" name="enable-startup-probes" value="false"/>
        <nvpair id="nv-9" name="stop-orphan-resources" value="false"/>
        <nvpair id="nv-10" name="concurrent-fencing" value="true"/>
        <nvpair id="nv-28" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="preference" value="INFINITY"/>
        </instance_attributes>
        <utilization id="utilization-3">
          <nvpair id="nv-4" name="cpu" value="3"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-12">
          <nvpair id="nv-13" name="allow-migrate" value="true"/>
          <nvpair id="nv-14" name="resource-stickiness" value="200"/>
        </meta_attributes>
        <operations>
          <op id="op-11" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-16">
          <nvpair id="nv-17" name="failure-timeout" value="60s"/>
          <nvpair id="nv-18" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-15" name="monitor" interval="10s" on-fail="fence"/>
        </operations>
      </primitive>
      <group id="grp2">
        <primitive id="grp2m0" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="rare-30" score="1000">
            <nvpair id="nv-31" name="multiple-active" value="stop_unexpected"/>
          </meta_attributes>
          <operations>
            <op id="op-19" name="monitor" interval="10s"/>
            <op id="op-20" name="stop" interval="0" on-fail="ignore"/>
          </operations>
        </primitive>
        <primitive id="grp2m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-21" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp2m2" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-22">
            <nvpair id="nv-23" name="cpu" value="2"/>
            <nvpair id="nv-24" name="memory" value="2"/>
          </utilization>
        </primitive>
        <primitive id="grp2m3" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-25" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="loc-26" rsc="grp2m2" score="1" node="node1"/>
      <rsc_colocation id="col-27" rsc="raretag-29" with-rsc="rsc0" score="INFINITY" influence="false"/>
    </constraints>
    <tags>
      <tag id="raretag-29">
        <obj_ref id="grp2m2"/>
      </tag>
    </tags>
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
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m0_last_0" operation_key="grp2m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m0_monitor_10000" operation_key="grp2m0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp2m1_last_0" operation_key="grp2m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m1_monitor_10000" operation_key="grp2m1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m3" type="Dummy" class="ocf" provider="heartbeat" shutdown-lock="1699999000">
            <lrm_rsc_op id="grp2m3_last_0" operation_key="grp2m3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp2m3_monitor_10000" operation_key="grp2m3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="false"/>
    </tickets>
  </status>
</cib>
