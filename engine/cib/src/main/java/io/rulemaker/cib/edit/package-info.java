/** Configuration edits made by administration tools (specification chapter 10 §10). */
package io.rulemaker.cib.edit;
