type Translated = { original: string; translation: Element }

const isText = (node: Node): node is Text => node.nodeType === Node.TEXT_NODE
const isTranslation = (node: Node | null): node is Element => node?.nodeName === 'FONT' && node.isConnected

/**
 * Keeps React working while Chrome translates the page. Returns a function that stops observing the page. Chrome
 * replaces text nodes with `<font>` elements. React keeps updating the detached nodes, and throws when it removes one.
 * So this function empties each detached node and puts it back in front of its `<font>` element. When React changes the
 * node's text, the `<font>` element is removed, and Chrome translates the new text.
 */
export function protectTextNodesFromTranslation(page: Node): () => void {
  const translated = new Map<Text, Translated>()
  const originals = new WeakMap<Element, Text>()

  function reinsertText(text: Text, by: Element): void {
    // Chrome sometimes moves the text node into the translation element. Leave a copy there, as we take the node back.
    if (by.contains(text)) text.replaceWith(text.cloneNode())
    translated.set(text, { original: text.data, translation: by })
    originals.set(by, text)
    text.data = ''
    by.before(text)
  }

  function removeTranslation(text: Text): void {
    translated.get(text)?.translation.remove()
    translated.delete(text)
  }

  function onTextRemoved(text: Text, { addedNodes, previousSibling, nextSibling }: MutationRecord): void {
    const known = translated.get(text)
    if (known && !text.isConnected) removeTranslation(text)
    else if (known) {
      if (known.translation.isConnected && text.nextSibling !== known.translation) text.after(known.translation)
    } else {
      const by = [...addedNodes, previousSibling, nextSibling].find(
        (node): node is Element => isTranslation(node) && !originals.has(node),
      )
      if (by && (!text.isConnected || by.contains(text))) reinsertText(text, by)
    }
  }

  /** Handles the removal of a translation element, when the user switches to the original or to another language. */
  function onTranslationRemoved(by: Element, { addedNodes }: MutationRecord): void {
    const text = originals.get(by)
    const known = text && translated.get(text)
    if (!text || known?.translation !== by || by.isConnected) return
    const next = [...addedNodes].find(isTranslation)
    if (next) {
      translated.set(text, { ...known, translation: next })
      originals.set(next, text)
      return
    }
    translated.delete(text)
    text.data = known.original
  }

  const observer = new MutationObserver((records) => {
    for (const record of records) {
      if (record.type === 'characterData') removeTranslation(record.target as Text)
      for (const node of record.removedNodes) {
        if (isText(node)) onTextRemoved(node, record)
        else if (node.nodeName === 'FONT') onTranslationRemoved(node as Element, record)
      }
    }
    for (const [text] of translated) if (!text.isConnected) translated.delete(text)
    // Discard the mutation records of the changes made above, so that they don't trigger this observer again.
    observer.takeRecords()
  })
  observer.observe(page, { childList: true, characterData: true, subtree: true })
  return () => observer.disconnect()
}
