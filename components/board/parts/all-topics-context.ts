'use client'

import { createContext } from 'react'

/** The query string that makes the server render all topics. */
export const allTopicsQuery = '?all=1'

/** Whether the page was requested with all topics, for clients without JavaScript. */
export const AllTopicsContext = createContext(false)
