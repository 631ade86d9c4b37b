<cib admin_epoch="0" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1" validate-with="pacemaker-3.9" crm_feature_set="3.19.0" execution-date="1735689600">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing" name="stonith-enabled" value="true"/>
        <nvpair id="options-symmetric" name="symmetric-cluster" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="one"/>
      <node id="2" uname="two"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_dummy"/>
      <group id="web">
        <meta_attributes id="web-meta">
          <nvpair id="web-stickiness" name="resource-stickiness" value="100"/>
        </meta_attributes>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations>
            <op id="address-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="server" class="ocf" provider="heartbeat" type="apache">
          <operations>
            <op id="server-monitor" name="monitor" interval="10s" on-fail="restart"/>
          </operations>
        </primitive>
      </group>
      <clone id="files">
        <primitive id="file" class="ocf" provider="heartbeat" type="Filesystem"/>
      </clone>
      <clone id="databases">
        <meta_attributes id="databases-meta">
          <nvpair id="databases-promotable" name="promotable" value="true"/>
          <nvpair id="databases-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="database" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="database-monitor" name="monitor" interval="10s" role="Promoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="web-prefers" rsc="web" node="one" score="50"/>
      <rsc_location id="web-rule" rsc="web">
        <rule id="web-rule-1" score="10">
          <expression id="web-rule-2" attribute="#uname" operation="eq" value="two"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="web-with" rsc="web" with-rsc="databases" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="web-after" first="databases" first-action="promote" then="web" then-action="start"/>
      <rsc_order id="web-after-files" first="files" then="web"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="one" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-promotion" name="master-database" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="address" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="address_last_0" operation="start" operation_key="address_start_0" transition-key="3:1:0:0c7c32d9-bdab-4bcd-9b74-a5c3f0c1f3c6" transition-magic="0:0;3:1:0:0c7c32d9-bdab-4bcd-9b74-a5c3f0c1f3c6" call-id="7" rc-code="0" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" on_node="one"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="two" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="server" class="ocf" provider="heartbeat" type="apache">
            <lrm_rsc_op id="server_last_failure_0" operation="monitor" operation_key="server_monitor_0" transition-key="4:1:7:0c7c32d9-bdab-4bcd-9b74-a5c3f0c1f3c6" transition-magic="0:1;4:1:7:0c7c32d9-bdab-4bcd-9b74-a5c3f0c1f3c6" call-id="9" rc-code="1" op-status="0" interval="0" on_node="two"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
