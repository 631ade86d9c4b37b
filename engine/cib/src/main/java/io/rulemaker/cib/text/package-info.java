/** Reads clusters from CIB XML and from crmsh configurations. */
package io.rulemaker.cib.text;
