import type { ReactNode } from 'react'
import { setResponseStatus } from '#lib/http/request-context'
import { requireLocalRequest } from '#lib/http/require-local-request'

/** A page with only the site's layout. `npm run bench` measures it as a baseline for real pages. */
export default function EmptyPage(): ReactNode {
  if (!requireLocalRequest().ok) setResponseStatus(404)
  // Not translated: only measurements load this page.
  return <p>Empty.</p>
}
