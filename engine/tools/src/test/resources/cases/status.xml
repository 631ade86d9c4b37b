<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="167" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="demo"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="a"/>
          <nvpair id="nodes-1-site" name="site" value="east"/>
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-p" name="pingd" value="1"/>
        </instance_attributes>
      </node>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_ipmilan">
        <instance_attributes id="power-instance_attributes">
          <nvpair id="power-ip" name="ip" value="192.0.2.9"/>
          <nvpair id="power-hosts" name="pcmk_host_list" value="n1 n2 n3"/>
        </instance_attributes>
      </primitive>
      <group id="web">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-instance_attributes">
            <nvpair id="vip-ip" name="ip" value="192.0.2.10"/>
            <nvpair id="vip-mask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="vip-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="site" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="site-monitor-interval-10s" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="app-meta_attributes">
          <nvpair id="app-mt" name="migration-threshold" value="5"/>
        </meta_attributes>
        <operations>
          <op id="app-monitor-interval-10s" name="monitor" interval="10s" timeout="30s" on-fail="restart"/>
          <op id="app-start-interval-0s" name="start" interval="0s" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="job" class="ocf" provider="pacemaker" type="Dummy"/>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-monitor-interval-10s" name="monitor" interval="10s" role="Promoted"/>
            <op id="db-monitor-interval-11s" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <clone id="net-clone">
        <primitive id="net" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <primitive id="rem" class="ocf" provider="pacemaker" type="remote"/>
      <primitive id="vm" class="ocf" provider="pacemaker" type="Dummy" description="A guest">
        <meta_attributes id="vm-m">
          <nvpair id="vm-r" name="remote-node" value="guest"/>
        </meta_attributes>
      </primitive>
      <clone id="pair-clone">
        <meta_attributes id="pc-m">
          <nvpair id="pc-x" name="clone-max" value="2"/>
        </meta_attributes>
        <group id="pair">
          <primitive id="left" class="lsb" type="left"/>
          <primitive id="right" class="systemd" type="right"/>
        </group>
      </clone>
      <group id="idle">
        <meta_attributes id="idle-m">
          <nvpair id="idle-t" name="target-role" value="Stopped"/>
        </meta_attributes>
        <primitive id="i1" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="i2" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <bundle id="box">
        <podman image="local/box" replicas="2"/>
        <network ip-range-start="192.0.2.40"/>
        <primitive id="inner" class="ocf" provider="pacemaker" type="Dummy"/>
      </bundle>
      <group id="half">
        <primitive id="h1" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="h2" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="h2-m">
            <nvpair id="h2-t" name="target-role" value="Stopped"/>
          </meta_attributes>
        </primitive>
      </group>
      <clone id="off-clone">
        <meta_attributes id="off-m">
          <nvpair id="off-t" name="target-role" value="stopped"/>
        </meta_attributes>
        <group id="off">
          <primitive id="o1" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="ping-i">
            <nvpair id="ping-h" name="host_list" value="192.0.2.1 192.0.2.2"/>
          </instance_attributes>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="location-web-n1-50" rsc="web" node="n1" score="50"/>
      <rsc_location id="db-first" rsc="db-clone" node="n1" role="Promoted" score="100"/>
      <rsc_order id="order-web-app-mandatory" first="web" first-action="start" then="app" then-action="start"/>
      <rsc_colocation id="colocation-app-web-INFINITY" rsc="app" with-rsc="web" score="INFINITY"/>
      <rsc_location id="ban-vm" rsc="vm" node="n3" score="-INFINITY"/>
      <rsc_location id="cli-ban-pair" rsc="pair-clone" node="n1" score="-5"/>
      <rsc_location id="no-db" rsc="db-clone">
        <rule id="no-db-rule" role="Promoted" score="-INFINITY">
          <expression id="no-db-e" attribute="#uname" operation="eq" value="n3"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <tags>
      <tag id="edge">
        <obj_ref id="2"/>
        <obj_ref id="3"/>
      </tag>
      <tag id="mixed">
        <obj_ref id="power"/>
        <obj_ref id="idle"/>
        <obj_ref id="net-clone"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-db" name="master-db" value="15"/>
          <nvpair id="status-1-fc" name="fail-count-app#monitor_10000" value="2"/>
          <nvpair id="status-1-fail-count-site.monitor_10000" name="fail-count-site#monitor_10000" value="1"/>
          <nvpair id="status-1-last-failure-site.monitor_10000" name="last-failure-site#monitor_10000" value="1768204800"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="site" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="site_last_0" operation_key="site_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="site_monitor_10000" operation_key="site_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="site_last_failure_0" operation_key="site_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="4" rc-code="7" op-status="0" interval="10000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="app_monitor_10000" operation_key="app_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="db_monitor_10000" operation_key="db_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:8;4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="4" rc-code="8" op-status="0" interval="10000" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="net" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="net_last_0" operation_key="net_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="rem" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="rem_last_0" operation_key="rem_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="left" class="lsb" type="left">
            <lrm_rsc_op id="left_last_0" operation_key="left_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="right" class="systemd" type="right">
            <lrm_rsc_op id="right_last_0" operation_key="right_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i1_last_0" operation_key="i1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i2_last_0" operation_key="i2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.40" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.40_last_0" operation_key="box-ip-192.0.2.40_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-0_last_0" operation_key="box-podman-0_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.41" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.41_last_0" operation_key="box-ip-192.0.2.41_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-1_last_0" operation_key="box-podman-1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h1_last_0" operation_key="h1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h2_last_0" operation_key="h2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="o1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="o1_last_0" operation_key="o1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="guest" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="guest_last_0" operation_key="guest_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="box-0_last_0" operation_key="box-0_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-1" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="box-1_last_0" operation_key="box-1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-db" name="master-db" value="10"/>
          <nvpair id="status-2-fail-count-h1.start_0" name="fail-count-h1#start_0" value="1"/>
          <nvpair id="status-2-last-failure-h1.start_0" name="last-failure-h1#start_0" value="1768204800"/>
          <nvpair id="status-2-fail-count-db.monitor_11000" name="fail-count-db#monitor_11000" value="1"/>
          <nvpair id="status-2-last-failure-db.monitor_11000" name="last-failure-db#monitor_11000" value="1768204800"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="site" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="site_last_0" operation_key="site_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="db_monitor_11000" operation_key="db_monitor_11000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="11000" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="db_last_failure_0" operation_key="db_monitor_11000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:1;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="4" rc-code="1" op-status="0" interval="11000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="net" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="net_last_0" operation_key="net_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="rem" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="rem_last_0" operation_key="rem_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="left" class="lsb" type="left">
            <lrm_rsc_op id="left_last_0" operation_key="left_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="right" class="systemd" type="right">
            <lrm_rsc_op id="right_last_0" operation_key="right_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i1_last_0" operation_key="i1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i2_last_0" operation_key="i2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.40" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.40_last_0" operation_key="box-ip-192.0.2.40_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-0_last_0" operation_key="box-podman-0_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.41" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.41_last_0" operation_key="box-ip-192.0.2.41_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="box-ip-192.0.2.41_monitor_60000" operation_key="box-ip-192.0.2.41_monitor_60000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-1_last_0" operation_key="box-podman-1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="box-podman-1_monitor_60000" operation_key="box-podman-1_monitor_60000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h1_last_0" operation_key="h1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:1;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="2" rc-code="1" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0" crm-debug-origin="crm_simulate"/>
            <lrm_rsc_op id="h1_last_failure_0" operation_key="h1_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:1;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="2" rc-code="1" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h2_last_0" operation_key="h2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="o1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="o1_last_0" operation_key="o1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="guest" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="guest_last_0" operation_key="guest_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="guest_monitor_30000" operation_key="guest_monitor_30000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="box-0_last_0" operation_key="box-0_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-1" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="box-1_last_0" operation_key="box-1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="box-1_monitor_30000" operation_key="box-1_monitor_30000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="false" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-master-db" name="master-db" value="5"/>
          <nvpair id="status-3-fail-count-net.monitor_0" name="fail-count-net#monitor_0" value="1"/>
          <nvpair id="status-3-last-failure-net.monitor_0" name="last-failure-net#monitor_0" value="1768204800"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="site" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="site_last_0" operation_key="site_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="db_monitor_11000" operation_key="db_monitor_11000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="11000" last-rc-change="1798166017" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="net" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="net_last_0" operation_key="net_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:5;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="3" rc-code="5" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0" crm-debug-origin="crm_simulate"/>
            <lrm_rsc_op id="net_last_failure_0" operation_key="net_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:5;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" call-id="3" rc-code="5" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="rem" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="rem_last_0" operation_key="rem_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="left" class="lsb" type="left">
            <lrm_rsc_op id="left_last_0" operation_key="left_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="right" class="systemd" type="right">
            <lrm_rsc_op id="right_last_0" operation_key="right_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i1_last_0" operation_key="i1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i2_last_0" operation_key="i2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.40" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.40_last_0" operation_key="box-ip-192.0.2.40_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="box-ip-192.0.2.40_monitor_60000" operation_key="box-ip-192.0.2.40_monitor_60000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-0_last_0" operation_key="box-podman-0_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="box-podman-0_monitor_60000" operation_key="box-podman-0_monitor_60000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.41" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.41_last_0" operation_key="box-ip-192.0.2.41_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-1_last_0" operation_key="box-podman-1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h1_last_0" operation_key="h1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h2_last_0" operation_key="h2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="o1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="o1_last_0" operation_key="o1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="guest" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="guest_last_0" operation_key="guest_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="box-0_last_0" operation_key="box-0_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="box-0_monitor_30000" operation_key="box-0_monitor_30000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-1" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="box-1_last_0" operation_key="box-1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="siteA" granted="true" standby="true"/>
      <ticket_state id="siteB" granted="false"/>
    </tickets>
    <node_state id="rem" uname="rem">
      <lrm id="rem">
        <lrm_resources>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="left" class="lsb" type="left">
            <lrm_rsc_op id="left_last_0" operation_key="left_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="right" class="systemd" type="right">
            <lrm_rsc_op id="right_last_0" operation_key="right_start_0" operation="start" crm_feature_set="3.16.1" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i1_last_0" operation_key="i1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i2_last_0" operation_key="i2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.40" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.40_last_0" operation_key="box-ip-192.0.2.40_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-0_last_0" operation_key="box-podman-0_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.41" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.41_last_0" operation_key="box-ip-192.0.2.41_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="box-podman-1_last_0" operation_key="box-podman-1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h1_last_0" operation_key="h1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h2_last_0" operation_key="h2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="o1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="o1_last_0" operation_key="o1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="site" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="site_last_0" operation_key="site_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="db_monitor_11000" operation_key="db_monitor_11000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="11000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="net" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="net_last_0" operation_key="net_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="guest" uname="guest">
      <lrm id="guest">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="db_monitor_11000" operation_key="db_monitor_11000" operation="monitor" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="11000" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="net" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="net_last_0" operation_key="net_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="left" class="lsb" type="left">
            <lrm_rsc_op id="left_last_0" operation_key="left_stop_0" operation="stop" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h1_last_0" operation_key="h1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="site" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="site_last_0" operation_key="site_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="job" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="job_last_0" operation_key="job_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i1_last_0" operation_key="i1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="i2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="i2_last_0" operation_key="i2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.40" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.40_last_0" operation_key="box-ip-192.0.2.40_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="box-ip-192.0.2.41" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="box-ip-192.0.2.41_last_0" operation_key="box-ip-192.0.2.41_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="h2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="h2_last_0" operation_key="h2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="o1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="o1_last_0" operation_key="o1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="box-0" uname="box-0">
      <lrm id="box-0">
        <lrm_resources>
          <lrm_resource id="inner" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="inner_last_0" operation_key="inner_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="box-1" uname="box-1">
      <lrm id="box-1">
        <lrm_resources>
          <lrm_resource id="inner" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="inner_last_0" operation_key="inner_start_0" operation="start" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1768204800" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
