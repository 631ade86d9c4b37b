rulemaker-document 1 sha256 314aa7eca4967b97a745a91a8af852d3566cb893fc238cb882b4b7d9809a6c65
promised 129 written-in 129 recovering
<cib admin_epoch="0" epoch="2" validate-with="pacemaker-4.0"/>
