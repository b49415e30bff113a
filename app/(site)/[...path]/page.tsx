import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { notFoundPage } from '#app/guard'

export const metadata: Metadata = { title: 'Not found' }

/** The 404 page, for every URL that no other page matches. */
export default function NotFoundPage(): ReactNode {
  return notFoundPage()
}
