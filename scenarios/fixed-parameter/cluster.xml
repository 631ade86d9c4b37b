<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="web1"/>
      <node id="2" uname="web2"/>
    </nodes>
    <resources>
      <group id="site">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-parameters">
            <nvpair id="vip-ip" name="ip" value="192.168.0.80"/>
          </instance_attributes>
          <operations>
            <op id="vip-monitor" name="monitor" interval="20s"/>
          </operations>
        </primitive>
        <primitive id="web" class="ocf" provider="heartbeat" type="apache">
          <instance_attributes id="web-parameters">
            <nvpair id="web-configfile" name="configfile" value="/etc/apache2/apache2.conf"/>
          </instance_attributes>
          <meta_attributes id="web-meta">
            <nvpair id="web-threshold" name="migration-threshold" value="2"/>
          </meta_attributes>
          <operations>
            <op id="web-monitor" name="monitor" interval="20s"/>
          </operations>
        </primitive>
      </group>
      <clone id="caches">
        <primitive id="cache" class="ocf" provider="heartbeat" type="redis">
          <operations>
            <op id="cache-monitor" name="monitor" interval="20s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
