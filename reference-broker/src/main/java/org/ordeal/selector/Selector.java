package org.ordeal.selector;

import java.util.Map;

/**
 * A condition on a message's properties. Immutable.
 *
 * <pre>
 *   condition   = and { OR and }
 *   and         = equality { AND equality }
 *   equality    = comparison { ( = | &lt;&gt; ) comparison | IS [ NOT ] NULL }
 *   comparison  = unary { ( &gt; | &gt;= | &lt; | &lt;= ) unary
 *               | [ NOT ] BETWEEN unary AND unary
 *               | [ NOT ] IN ( 'text' { , 'text' } )
 *               | [ NOT ] ( CONTAINS | STARTSWITH | ENDSWITH ) 'text' }
 *   unary       = ( + | - | NOT ) unary | 'text' | number | TRUE | FALSE | NULL | property
 *               | ( condition )
 * </pre>
 *
 * <p>NOT binds closer than a comparison: {@code NOT a = 1} is {@code (NOT a) = 1}, which never
 * holds. Source: {@code SelectorParser.jj} of Apache RocketMQ.
 */
public record Selector(Expression condition) {

  /**
   * Reads a selector.
   *
   * @throws InvalidSelectorException where it is none, or compares what never can be compared
   */
  public static Selector parse(String text) throws InvalidSelectorException {
    return new Selector(new SelectorParser(text).condition());
  }

  /**
   * Returns whether the condition holds. It does not where its outcome is unknown, nor where a text
   * that is no number is compared with one.
   */
  public boolean matches(Map<String, String> properties) {
    try {
      return Boolean.TRUE.equals(condition.evaluate(properties));
    } catch (IllegalArgumentException incomparable) {
      return false;
    }
  }
}
