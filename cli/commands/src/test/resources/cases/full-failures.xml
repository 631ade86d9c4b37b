<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="3" have-quorum="1" dc-uuid="1" execution-date="1795000100">
  <configuration>
    <crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="apache">
        <operations><op id="web-m" name="monitor" interval="20s"/></operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="apache">
        <lrm_rsc_op id="web_last_failure_0" operation_key="web_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:1;2:3:0:1" call-id="7" rc-code="1" op-status="0" interval="0" last-rc-change="1795000000" exec-time="20" queue-time="0" exit-reason="no such file"/>
        <lrm_rsc_op id="web_last_0" operation_key="web_stop_0" operation="stop" transition-key="3:3:0:1" transition-magic="0:0;3:3:0:1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1795000001" exec-time="20" queue-time="0"/>
      </lrm_resource></lrm_resources></lrm>
      <transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="fc-1" name="fail-count-web#start_0" value="INFINITY"/>
        <nvpair id="lf-1" name="last-failure-web#start_0" value="1795000000"/>
      </instance_attributes></transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="apache">
        <lrm_rsc_op id="web_last_failure_0" operation_key="web_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:1;2:3:0:1" call-id="7" rc-code="1" op-status="0" interval="0" last-rc-change="1795000000" exec-time="20" queue-time="0" exit-reason="no such file"/>
        <lrm_rsc_op id="web_last_0" operation_key="web_stop_0" operation="stop" transition-key="3:3:0:1" transition-magic="0:0;3:3:0:1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1795000001" exec-time="20" queue-time="0"/>
      </lrm_resource></lrm_resources></lrm>
      <transient_attributes id="2"><instance_attributes id="status-2">
        <nvpair id="fc-2" name="fail-count-web#start_0" value="INFINITY"/>
        <nvpair id="lf-2" name="last-failure-web#start_0" value="1795000000"/>
      </instance_attributes></transient_attributes>
    </node_state>
  </status>
</cib>
