import type { ReactNode } from 'react'
import { setStatus } from '#lib/http/context'
import { requireLocalRequest } from '#lib/http/require-local-request'

/** The baseline of `npm run bench`: a page with nothing but the site's layout. */
export default function EmptyPage(): ReactNode {
  if (!requireLocalRequest().ok) setStatus(404)
  return <p>Empty.</p>
}
