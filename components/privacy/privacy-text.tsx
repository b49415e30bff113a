import type { ReactNode } from 'react'

/** Styles its children as body text, like the site's Markdown texts. */
export function Prose({ children }: { children: ReactNode }): ReactNode {
  return <div className="prose-quorum">{children}</div>
}
