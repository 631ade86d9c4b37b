/** The table of all options: their names, aliases, types, defaults and descriptions. */
package io.rulemaker.cib.option;
