import type { ReactNode } from 'react'

/** Next embeds this component twice in every page, so keep it short. The real 404 page is `(site)/[...path]`. */
export default function NotFound(): ReactNode {
  return <p>We can’t find that page.</p>
}
