<cib validate-with="pacemaker-3.0" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="suicide"/>
        <nvpair id="nv-5" name="concurrent-fencing" value="true"/>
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
      <primitive id="rsc0" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-6">
          <nvpair id="nv-7" name="target-role" value="Stopped"/>
          <nvpair id="nv-8" name="maintenance" value="true"/>
          <nvpair id="nv-9" name="requires" value="fencing"/>
        </meta_attributes>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-10">
          <nvpair id="nv-11" name="resource-stickiness" value="200"/>
          <nvpair id="nv-12" name="maintenance" value="true"/>
          <nvpair id="nv-13" name="promotable" value="true"/>
          <nvpair id="nv-14" name="target-role" value="Slave"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <meta_attributes id="rare-37" score="1000">
            <nvpair id="nv-38" name="requires" value="fencing"/>
          </meta_attributes>
          <operations>
            <op id="op-15" name="monitor" interval="10s" role="Slave"/>
            <op id="op-16" name="monitor" interval="11s" role="Master"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln2">
        <meta_attributes id="meta_attributes-17">
          <nvpair id="nv-18" name="priority" value="0"/>
          <nvpair id="nv-19" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln2p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-20" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln3">
        <meta_attributes id="meta_attributes-21">
          <nvpair id="nv-22" name="maintenance" value="true"/>
          <nvpair id="nv-23" name="failure-timeout" value="60s"/>
          <nvpair id="nv-24" name="clone-max" value="3"/>
        </meta_attributes>
        <primitive id="cln3p" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-26">
            <nvpair id="nv-27" name="cpu" value="1"/>
          </utilization>
          <operations>
            <op id="op-25" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-28" name="monitor" interval="10s"/>
          <op id="op-29" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-30" rsc="rsc0" score="100" node="node1"/>
      <rsc_location id="loc-31" rsc-pattern="." score="5000" node="node1"/>
      <rsc_order id="ord-32" first="rsc0" then="cln2" kind="Mandatory"/>
    </constraints>
    <tags>
      <tag id="tag0">
        <obj_ref id="rsc0"/>
        <obj_ref id="cln1"/>
      </tag>
      <tag id="tag1">
        <obj_ref id="cln1"/>
        <obj_ref id="cln2"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-33">
          <nvpair id="nv-34" name="master-cln1p" value="5"/>
          <nvpair id="nv-35" name="fail-count-cln1p#demote_0" value="INFINITY"/>
          <nvpair id="nv-36" name="last-failure-cln1p#demote_0" value="1600000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc0_last_0" operation_key="rsc0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc0_monitor_10000" operation_key="rsc0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_10000" operation_key="cln1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="cln1p_last_failure_0" operation_key="cln1p_demote_0" operation="demote" crm_feature_set="3.16.0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;3:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="3" rc-code="1" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln2p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln2p_last_0" operation_key="cln2p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln2p_monitor_10000" operation_key="cln2p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln3p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln3p_last_0" operation_key="cln3p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc4_monitor_10000" operation_key="rsc4_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="false" standby="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
