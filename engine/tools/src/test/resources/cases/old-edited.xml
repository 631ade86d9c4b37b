<cib validate-with="pacemaker-3.9" epoch="11" num_updates="39" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes>
      <!-- c -->
      <node id="2" uname="n2"/>
      <node id="1" uname="n1"/>
    </nodes>
    <resources>
      <primitive id="b" class="lsb" type="T"/>
      <primitive id="a" class="ocf" type="T">
        <meta_attributes id="m">
          <nvpair id="v" name="n" value="2" z="1"/>
        </meta_attributes>
      </primitive>
    </resources>
  </configuration>
  <status/>
</cib>
