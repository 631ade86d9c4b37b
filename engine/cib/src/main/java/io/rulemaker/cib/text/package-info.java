/** Reads clusters from CIB XML and from crmsh or pcs configurations. */
package io.rulemaker.cib.text;
