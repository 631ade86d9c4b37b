<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="node-pending-timeout" value="10min"/>
        <nvpair id="nv-5" name="concurrent-fencing" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="utilization-1">
          <nvpair id="nv-2" name="cpu" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <clone id="cln0">
        <meta_attributes id="meta_attributes-6">
          <nvpair id="nv-7" name="resource-stickiness" value="10"/>
          <nvpair id="nv-8" name="promotable" value="true"/>
          <nvpair id="nv-9" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln0p" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-10">
          <nvpair id="nv-11" name="requires" value="fencing"/>
          <nvpair id="nv-12" name="ordered" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-13" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-14">
          <nvpair id="nv-15" name="resource-stickiness" value="200"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-16" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-18">
          <nvpair id="nv-19" name="priority" value="1"/>
          <nvpair id="nv-20" name="resource-stickiness" value="1"/>
          <nvpair id="nv-21" name="failure-timeout" value="20000d"/>
        </meta_attributes>
        <operations>
          <op id="op-17" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-22" rsc="cln0" with-rsc="cln1" score="INFINITY" influence="true"/>
      <rsc_location id="loc-23" rsc="rsc3" score="0" node="node1"/>
      <rsc_location id="loc-24" rsc="rsc2">
        <rule id="rule-25" score="5000">
          <expression id="expr-26" attribute="#uname" operation="ne" value="node1"/>
        </rule>
      </rsc_location>
      <rsc_order id="ord-27" first="rsc2" then="rsc4" kind="Mandatory"/>
      <rsc_order id="ord-28" first="cln1" then="rsc4" kind="Mandatory" symmetrical="false"/>
      <rsc_location id="loc-29" rsc="cln0" score="5000" node="node1" resource-discovery="exclusive"/>
      <rsc_location id="loc-30" rsc="cln1" score="INFINITY" node="node1"/>
    </constraints>
    <tags>
      <tag id="tag0">
        <obj_ref id="rsc2"/>
        <obj_ref id="rsc3"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="instance_attributes-31">
          <nvpair id="nv-32" name="master-cln0p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln0p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln0p_last_0" operation_key="cln0p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln0p_monitor_10000" operation_key="cln0p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_10000" operation_key="cln1p_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="2:190;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="190" op-status="2" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc4" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc4_monitor_10000" operation_key="rsc4_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
