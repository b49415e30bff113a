import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { NotFoundView } from '#components/layout/not-found-view.tsx'
import { setStatus } from '#lib/http/context'

export const metadata: Metadata = { title: 'Not found' }

/** Every URL that has no page. */
export default function NoPage(): ReactNode {
  setStatus(404)
  return <NotFoundView />
}
