/** The tools that read, compare, check and change a CIB as XML. */
package io.rulemaker.tools.cib;
