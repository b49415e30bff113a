import type { Root } from 'hast'
import { type Components, toJsxRuntime } from 'hast-util-to-jsx-runtime'
import type { ComponentProps, ReactNode } from 'react'
import { Fragment, jsx, jsxs } from 'react/jsx-runtime'
import { withDirections } from '#lib/markdown/direction'
import { withTranslatedFootnotes } from '#lib/markdown/footnotes'
import { tIn } from '#lib/translation/t'
import { cx } from './cx.ts'

/** A link in Markdown. When printed, its URL is appended, unless `data-bare` says that the text is the URL already. */
export function MarkdownLink({ href = '', children, ...rest }: ComponentProps<'a'>): ReactNode {
  const outside = /^https?:/i.test(href)
  return (
    <a
      {...rest}
      href={href}
      rel={outside ? 'noopener nofollow ugc' : undefined}
      data-bare={children === href || undefined}
    >
      {children}
    </a>
  )
}

/** For Markdown on a page that should stay open, such as a board or an import's preview. */
export function NewTabLink(props: ComponentProps<'a'>): ReactNode {
  return <MarkdownLink {...props} target="_blank" />
}

/** A code block that scrolls horizontally if it is too wide. It is focusable, so that keyboard users can scroll it. */
function ScrollingCode(props: ComponentProps<'pre'>): ReactNode {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be focusable for keyboard users
    <pre {...props} role="group" aria-label={tIn('source code', 'Code')} tabIndex={0} />
  )
}

/** A group and no landmark, because all tables of a page have the same name. */
function ScrollingTable(props: ComponentProps<'table'>): ReactNode {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be focusable for keyboard users
    <div role="group" className="prose-scroll" aria-label={tIn('rows and columns', 'Table')} tabIndex={0}>
      <table {...props} />
    </div>
  )
}

const headings = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6'] as const

function shiftedHeadings(by: number): Components {
  const components: Components = {}
  headings.forEach((name, at) => {
    components[name] = headings[Math.max(1, Math.min(at + by, 5))] ?? 'h6'
  })
  return components
}

/** The highest heading level (1 to 6) in a tree; 1 without headings. */
export function topHeadingLevel(tree: Root): number {
  const levels = tree.children.flatMap((node) =>
    node.type === 'element' && headings.some((name) => name === node.tagName) ? Number(node.tagName.slice(1)) : [],
  )
  return levels.length > 0 ? Math.min(...levels) : 1
}

type Props = {
  tree: Root
  shift?: number
  className?: string
  /** Components that replace the default rendering of individual HTML tags. */
  components?: Components
}

/**
 * Renders a tree sanitized by lib/markdown as React elements, so that user text is never inserted as HTML (rule 11).
 * `shift` is the number of levels by which headings are lowered. Links to other sites get `nofollow` and `noopener`.
 */
export function Markdown({ tree, shift = 1, className, components }: Props): ReactNode {
  const content = toJsxRuntime(withDirections(withTranslatedFootnotes(tree)), {
    Fragment,
    jsx,
    jsxs,
    // Use the `align` attribute, because our CSP blocks style attributes.
    tableCellAlignToStyle: false,
    components: {
      ...shiftedHeadings(shift),
      a: MarkdownLink,
      pre: ScrollingCode,
      table: ScrollingTable,
      ...components,
    },
  })
  return <div className={cx('prose-quorum', className)}>{content}</div>
}
