'use client'

import { useEffect } from 'react'
import { protectTextNodesFromTranslation } from './protect-text-nodes.ts'

/** Keeps React working while the browser translates the page. Renders nothing. */
export function BrowserTranslationGuard(): null {
  useEffect(() => protectTextNodesFromTranslation(document.body), [])
  return null
}
