/** Configuration edits made by administration tools (chapter 10 §10). */
package io.rulemaker.cib.edit;
