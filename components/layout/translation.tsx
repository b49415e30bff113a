'use client'

import { useEffect } from 'react'
import { keepTexts } from './translated-texts.ts'

/** Keeps React working while the browser translates the page. Renders nothing. */
export function Translation(): null {
  useEffect(() => keepTexts(document.body), [])
  return null
}
