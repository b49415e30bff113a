import type { ElementContent, Root } from 'hast'

/** Replaces each picture with its description. */
export function withoutPictures(tree: Root): Root {
  return { ...tree, children: tree.children.map((node) => (node.type === 'element' ? withoutPicture(node) : node)) }
}

function withoutPicture(node: ElementContent): ElementContent {
  if (node.type !== 'element') return node
  if (node.tagName === 'img') return { type: 'text', value: String(node.properties.alt ?? '') }

  return { ...node, children: node.children.map(withoutPicture) }
}
