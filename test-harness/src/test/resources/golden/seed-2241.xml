<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" crm_feature_set="3.16.0" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="nv-3" name="stonith-enabled" value="false"/>
        <nvpair id="nv-4" name="no-quorum-policy" value="freeze"/>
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
      <group id="grp0">
        <meta_attributes id="meta_attributes-7">
          <nvpair id="nv-8" name="requires" value="quorum"/>
        </meta_attributes>
        <primitive id="grp0m0" class="ocf" provider="heartbeat" type="Dummy">
          <utilization id="utilization-10">
            <nvpair id="nv-11" name="cpu" value="3"/>
            <nvpair id="nv-12" name="memory" value="3"/>
          </utilization>
          <operations>
            <op id="op-9" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="grp0m1" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-13" name="monitor" interval="10s" on-fail="restart"/>
          </operations>
        </primitive>
        <primitive id="grp0m2" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="op-14" name="start" interval="0" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <clone id="cln1">
        <meta_attributes id="meta_attributes-15">
          <nvpair id="nv-16" name="priority" value="8"/>
          <nvpair id="nv-17" name="promotable" value="true"/>
          <nvpair id="nv-18" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="op-19" name="monitor" interval="10s" role="Slave"/>
            <op id="op-20" name="monitor" interval="11s" role="Master"/>
            <op id="op-21" name="monitor" interval="20s" role="Stopped">
              <meta_attributes id="opmeta-50">
                <nvpair id="nv-51" name="timeout" value="33s"/>
              </meta_attributes>
            </op>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="op-22" name="start" interval="0" timeout="30s" on-fail="block"/>
          <op id="op-23" name="stop" interval="0" on-fail="ignore"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="meta_attributes-25">
          <nvpair id="nv-26" name="priority" value="3"/>
        </meta_attributes>
        <operations>
          <op id="op-24" name="monitor" interval="10s" enabled="false"/>
        </operations>
      </primitive>
      <clone id="cln4">
        <meta_attributes id="meta_attributes-27">
          <nvpair id="nv-28" name="resource-stickiness" value="200"/>
          <nvpair id="nv-29" name="interleave" value="true"/>
        </meta_attributes>
        <group id="cln4g">
          <primitive id="cln4gm0" class="ocf" provider="heartbeat" type="Dummy">
            <utilization id="utilization-31">
              <nvpair id="nv-32" name="cpu" value="2"/>
            </utilization>
            <operations>
              <op id="op-30" name="monitor" interval="10s"/>
            </operations>
          </primitive>
          <primitive id="cln4gm1" class="ocf" provider="heartbeat" type="Dummy">
            <meta_attributes id="rare-52" score="1000">
              <nvpair id="nv-53" name="is-managed" value="false"/>
            </meta_attributes>
            <utilization id="utilization-34">
              <nvpair id="nv-35" name="cpu" value="2"/>
            </utilization>
            <operations>
              <op id="op-33" name="monitor" interval="10s" on-fail="demote"/>
            </operations>
          </primitive>
          <primitive id="cln4gm2" class="ocf" provider="heartbeat" type="Dummy">
            <operations>
              <op id="op-36" name="monitor" interval="10s"/>
              <op id="op-37" name="start" interval="0" timeout="30s" on-fail="ignore"/>
              <op id="op-38" name="stop" interval="0" on-fail="block"/>
            </operations>
          </primitive>
          <primitive id="cln4gm3" class="ocf" provider="heartbeat" type="Dummy">
            <utilization id="utilization-40">
              <nvpair id="nv-41" name="cpu" value="2"/>
            </utilization>
            <operations>
              <op id="op-39" name="monitor" interval="10s"/>
            </operations>
          </primitive>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-42" rsc="cln4" score="-INFINITY" node="node1"/>
      <rsc_location id="loc-43" rsc="cln4">
        <rule id="rule-44" score="0">
          <date_expression id="date-45" operation="gt" start="2023-01-01"/>
        </rule>
      </rsc_location>
      <rsc_order id="ord-46" first="rsc2" then="rsc3" kind="Mandatory"/>
      <rsc_order id="ord-47" first="cln1" then="rsc3" kind="Serialize" first-action="demote" then-action="start"/>
      <rsc_colocation id="set-48" score="5000">
        <resource_set id="rset-49">
          <resource_ref id="grp0"/>
          <resource_ref id="cln4"/>
        </resource_set>
      </rsc_colocation>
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
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp0m0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m0_last_0" operation_key="grp0m0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp0m1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m1_last_0" operation_key="grp0m1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp0m2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="grp0m2_last_0" operation_key="grp0m2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln1p" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_last_failure_0" operation_key="rsc2_monitor_0" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:1;2:1:7:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="1" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_monitor_10000" operation_key="rsc3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln4gm0" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4gm0_last_0" operation_key="cln4gm0_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln4gm0_monitor_10000" operation_key="cln4gm0_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln4gm1" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4gm1_last_0" operation_key="cln4gm1_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln4gm1_monitor_10000" operation_key="cln4gm1_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln4gm2" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4gm2_last_0" operation_key="cln4gm2_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln4gm2_monitor_10000" operation_key="cln4gm2_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln4gm3" type="Dummy" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="cln4gm3_last_0" operation_key="cln4gm3_start_0" operation="start" crm_feature_set="3.16.0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1600000000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln4gm3_monitor_10000" operation_key="cln4gm3_monitor_10000" operation="monitor" crm_feature_set="3.16.0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" on_node="node1" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1600000000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" standby="true"/>
      <ticket_state id="ticketB" granted="true" last-granted="1600000000"/>
    </tickets>
  </status>
</cib>
