import type { ReactNode } from 'react'

/** Keep this short: Next embeds it twice in every page. Unknown URLs show `(site)/[...path]/page.tsx` instead. */
export default function NotFound(): ReactNode {
  return <p>We can’t find that page.</p>
}
