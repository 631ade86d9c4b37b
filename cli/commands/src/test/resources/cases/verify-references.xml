<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="n1"/></nodes>
    <resources>
      <primitive id="a" class="ocf" provider="site" type="App">
        <meta_attributes id="shared"><nvpair id="role" name="target_role" value="Stopped"/></meta_attributes>
      </primitive>
      <primitive id="b" class="ocf" provider="site" type="App">
        <meta_attributes id-ref="shared"/>
        <instance_attributes id-ref="missing"/>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
