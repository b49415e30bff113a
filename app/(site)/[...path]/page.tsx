import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { notFoundPage } from '#app/guard'

export const metadata: Metadata = { title: 'Not found' }

export default function NotFoundPage(): ReactNode {
  return notFoundPage()
}
