/** The tools that read and change node attributes and cluster options. */
package io.rulemaker.tools.attribute;
