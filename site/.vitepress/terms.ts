// Turns pages and queries into search terms, so that a whole question finds its answer.
// VitePress sends these functions to the browser as text, so they must use no outer names.

/**
 * Splits a text into words. A name in camel case counts both as a whole and as its parts.
 *
 * @param field The field of a page. A query has none.
 */
export function tokenize(text: string, field?: string): string[] {
  const words =
    text
      .replace(/&#?\w+;/g, ' ')
      .replace(/n['’]t\b/gi, ' not')
      .replace(/\b(re|de|un|pg)-(?=\w)/gi, '$1')
      .replace(/\b(back|clean|shut|time|roll) (up|down|out|back)\b/gi, '$1$2')
      .match(/[\p{L}\p{N}]+/gu) ?? []

  // In a question, the name of another system would only lead to the pages that compare systems.
  const systems = /^(apache|kafka(js)?|nats|jetstream|(kurrent|eventstore)(db)?|pgboss|levelup)$/i
  const subject = words.filter((word) => !systems.test(word))
  const isComparison = /\b(vs|versus|compar\w+|alternatives?|migrat\w+|coming)\b/i.test(text)
  const keepsSystems = field !== undefined || isComparison || subject.length < 2

  return (keepsSystems ? words : subject).flatMap((word) => {
    const parts = word.split(/(?<=[a-z])(?=[A-Z][a-z])/)
    return parts.length > 1 && !systems.test(word) ? [...parts, word] : word
  })
}

/**
 * Drops a stop word, and reduces any other word to its stem or that of its synonym. A page keeps
 * both stems, so that an unfinished word still finds it.
 *
 * @param field The field of a page. A query has none.
 */
export function processTerm(term: string, field?: string): string[] {
  const stopWords = [
    /^(an?|any|i|it|its|me|my|our|s|some|that|the|their|them|there|these|they|this|we|you|your)$/,
    /^(am|are|be|been|being|ca|can|could|did|do|does|has|have|is|should|was|were|will|wo|would)$/,
    /^(about|and|as|at|but|by|even|for|if|in|into|just|of|on|or|per|so|than|then|to|via|with)$/,
    /^(how|what|when|where|whether|which|while|why)$/,
    /^(ability|able|advice|best|need|please|possible|practices?|proper|properly|question)$/,
    /^(certain|given|particular|recommended|specific|support|supported|use|using|want|way)$/,
  ]
  const synonyms = {
    ack: /^(acknowledg|acked|acking)/,
    append: /^(publish|produc(e[sd]?|ing)$|enqueu|insert)/,
    auth: /^(authenticat|authori[sz])/,
    batch: /^bulk$/,
    concurrency: /^(concurrent|parallel|simultaneous)/,
    config: /^configur/,
    connect: /^connections?$/,
    consumer: /^consum(e[sd]?|ing|ption)$/,
    corrupt: /^(corrupt|damag)/,
    database: /^dbs?$/,
    delete: /^(deletion|remov|destroy|wipe)/,
    deliver: /^deliver/,
    duplicate: /^(dedup|duplicat|twice)/,
    error: /^exceptions?$/,
    event: /^(message|msg)s?$/,
    expire: /^(expir|ttl$)/,
    fail: /^failures?$/,
    finish: /^complet(ed?|ion)$/,
    get: /^(retriev|obtain|receiv)/,
    idempotent: /^idempoten/,
    job: /^tasks?$/,
    kubernetes: /^k8s$/,
    large: /^(big|bigger|huge|larger)$/,
    last: /^(latest|newest|recent)$/,
    lost: /^(los(es?|ing|s))$/,
    max: /^maximum$/,
    multiple: /^(several|multi)$/,
    postgres: /^postgresql$/,
    reconnect: /^reconnect/,
    redeliver: /^redeliver/,
    server: /^brokers?$/,
    stuck: /^(hang(s|ing)?|hung|stall(s|ed)?)$/,
    subscribe: /^subscri/,
    tls: /^(ssl|mtls)$/,
    topic: /^(stream|subject)s?$/,
  }
  const stem = (word: string) =>
    word
      .replace(/(..)ie[sd]$/, '$1y')
      .replace(/(..[^s]|^id)s$/, '$1')
      .replace(/(.{5})ly$/, '$1')
      .replace(/(.{3}(at|pt|ess))ion$/, '$1')
      .replace(/(..)([bgmnpt])\2(ing|ed)$/, '$1$2')
      .replace(/(...)(ing|ed|e)$/, '$1')
      .replace(/(.{4}l)l$/, '$1')

  const word = term.toLowerCase()
  if (stopWords.some((pattern) => pattern.test(word))) return []
  const [synonym = word] = Object.entries(synonyms).find(([, forms]) => forms.test(word)) ?? []
  return [...new Set((field === undefined ? [synonym] : [synonym, word]).map(stem))]
}
