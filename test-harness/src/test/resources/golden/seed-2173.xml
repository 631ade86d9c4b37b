<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-13" name="stonith-enabled" value="false"/>
        <nvpair id="nv-14" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="instance_attributes-1">
          <nvpair id="nv-2" name="site" value="b"/>
          <nvpair id="nv-3" name="maintenance" value="true"/>
        </instance_attributes>
        <utilization id="utilization-4">
          <nvpair id="nv-5" name="cpu" value="1"/>
          <nvpair id="nv-6" name="memory" value="7"/>
        </utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="instance_attributes-7">
          <nvpair id="nv-8" name="preference" value="x"/>
          <nvpair id="nv-9" name="#health-disk" value="5"/>
        </instance_attributes>
        <utilization id="utilization-10">
          <nvpair id="nv-11" name="cpu" value="4"/>
          <nvpair id="nv-12" name="memory" value="3"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-17">
          <nvpair id="nv-18" name="migration-threshold" value="3"/>
          <nvpair id="nv-19" name="requires" value="nothing"/>
          <nvpair id="nv-20" name="promotable" value="true"/>
          <nvpair id="nv-21" name="interleave" value="true"/>
          <nvpair id="nv-22" name="ordered" value="true"/>
          <nvpair id="nv-23" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="pacemaker" type="Stateful">
          <meta_attributes id="rare-48" score="1000">
            <nvpair id="nv-49" name="maintenance" value="true"/>
          </meta_attributes>
          <meta_attributes id="rare-46" score="1000">
            <nvpair id="nv-47" name="migration-threshold" value="1"/>
          </meta_attributes>
        </primitive>
      </clone>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-24">
          <nvpair id="nv-25" name="allow-migrate" value="true"/>
          <nvpair id="nv-26" name="resource-stickiness" value="10"/>
          <nvpair id="nv-27" name="target-role" value="Stopped"/>
          <nvpair id="nv-28" name="migration-threshold" value="2"/>
          <nvpair id="nv-29" name="critical" value="false"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <utilization id="utilization-31">
          <nvpair id="nv-32" name="cpu" value="1"/>
        </utilization>
        <meta_attributes id="meta_attributes-33">
          <nvpair id="nv-34" name="allow-migrate" value="true"/>
          <nvpair id="nv-35" name="is-managed" value="false"/>
        </meta_attributes>
        <operations>
          <op id="op-30" name="monitor" interval="10s" on-fail="fence">
            <instance_attributes id="opparam-44">
              <nvpair id="nv-45" name="fake" value="1"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-36">
          <nvpair id="nv-37" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-38" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-39" rsc="rsc1" score="5000" node="node2"/>
      <rsc_colocation id="col-40" rsc="rsc1" with-rsc="cln3" score="INFINITY"/>
      <rsc_colocation id="col-41" rsc="rsc1" with-rsc="cln0" score="100" with-rsc-role="Master"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="nv-15" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="nv-16" name="timeout" value="42s"/>
      </meta_attributes>
    </op_defaults>
    <tags>
      <tag id="tag0">
        <obj_ref id="cln0"/>
        <obj_ref id="rsc1"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-42">
          <nvpair id="nv-43" name="master-cln0p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln3p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3p_last_0" operation_key="cln3p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln3p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3p_last_0" operation_key="cln3p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="7:9;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="1" rc-code="9" op-status="7" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln3p_monitor_10000" operation_key="cln3p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node2" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="false" standby="true"/>
    </tickets>
  </status>
</cib>
