rulemaker-document 2 sha256 6ae741bccd8cb05d90a18daeedee21df66b32ed806abb75d7d68e0374a8db671
promised 129 written-in 129 recovering
<cib admin_epoch="0" epoch="2" validate-with="pacemaker-4.0"/>
