import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { notFoundPage } from '#app/guard'

export const metadata: Metadata = { title: 'Not found' }

/** Every URL that has no page. */
export default function NoPage(): ReactNode {
  return notFoundPage()
}
