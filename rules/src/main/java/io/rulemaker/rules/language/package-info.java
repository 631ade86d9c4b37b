/**
 * The language of user policies: a subset of DRL that can only derive conclusions from facts. A
 * file is parsed into a syntax tree ({@link io.rulemaker.rules.language.Syntax}), which is checked
 * against the vocabulary and converted directly into engine rules. No other parser or compiler
 * reads the text, and no code is generated from it.
 */
package io.rulemaker.rules.language;
